package dev.garrison.data.leaks;

import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tables whose last column, y, is the label: some only seem to predict it, and some do. */
public final class InventedTables {
  private static final String COPIES = "are copies of training rows";
  private static final String KEY = "looks like the key";
  private static final String NEAR = "near copies";
  private static final String TIME = "split:latest";
  private static final String TOTALS = "the sums of other rows";
  private static final LocalDate START = LocalDate.of(2021, 1, 1);

  /**
   * A table.
   *
   * @param name says what it is
   * @param cause a part of the warning that it needs; empty for a clean one
   * @param header its first line
   * @param rows its other lines
   */
  public record Invented(String name, String cause, String header, List<String> rows) {
    /** Writes it as CSV. */
    public Path write(Path folder) throws IOException {
      return Files.write(
          folder.resolve(name.replace(' ', '-') + ".csv"),
          Stream.concat(Stream.of(header), rows.stream()).toList());
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private final Random random;

  /** The same seed gives the same tables. */
  public InventedTables(long seed) {
    random = new Random(seed);
  }

  /** The table of this name among those of the seed 1. */
  public static Invented named(String name) {
    InventedTables all = new InventedTables(1);
    return Stream.concat(all.unpredictable().stream(), all.clean().stream())
        .filter(table -> table.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** No input says anything about the label of a new row. */
  public List<Invented> unpredictable() {
    return List.of(
        new Invented("tripled", COPIES, names(12, "y"), shuffled(times(3, tosses(300, 12)))),
        new Invented(
            "numbered copies",
            COPIES,
            "id," + names(12, "y"),
            numbered(shuffled(times(3, tosses(300, 12))))),
        new Invented(
            "appended twice",
            COPIES,
            names(8, "y"),
            times(2, rows(250, k -> row(noise(8), normal())))),
        new Invented("oversampled", COPIES, names(8, "y"), oversampled()),
        new Invented(
            "copied answers",
            COPIES,
            names(10, "y"),
            shuffled(times(4, rows(200, k -> row(random.ints(10, 1, 6).toArray(), toss()))))),
        new Invented("jittered", NEAR, names(8, "y"), shuffled(groups(200, 4, 0.03, k -> ""))),
        new Invented(
            "patients",
            KEY,
            "patient_id," + names(8, "y"),
            shuffled(groups(80, 10, 0.2, k -> "P" + k + ","))),
        new Invented(
            "specimens",
            KEY,
            "tube," + names(8, "y"),
            shuffled(groups(100, 6, 0.2, k -> "t" + k + "x,"))),
        new Invented(
            "numbered batches",
            NEAR,
            "batch," + names(8, "y"),
            shuffled(groups(60, 12, 0.2, k -> k + ","))),
        new Invented("bursts", "if they form groups", names(8, "y"), groups(50, 16, 0.2, k -> "")),
        new Invented("walks", TIME, "day," + names(5, "y"), walks(k -> START.plusDays(k) + ",")),
        new Invented("undated walks", TIME, names(5, "y"), walks(k -> "")),
        new Invented(
            "shuffled walks",
            TIME,
            "sold," + names(5, "y"),
            shuffled(walks(k -> START.plusDays(k) + ","))),
        new Invented("steps", TIME, "t," + names(5, "y"), shuffled(walks(k -> k + ","))),
        new Invented(
            "common trend",
            TIME,
            "a,b,y",
            rows(600, k -> row(k / 60.0 + normal(), k / -90.0 + normal(), k / 80.0 + normal()))),
        new Invented("panel", TIME, "day,shop,x,y", panel()),
        new Invented(
            "subtotals", TOTALS, "branch,units,y", totals(true, (name, k) -> name + " Total")),
        new Invented("totals above", TOTALS, "branch,units,y", totals(false, (name, k) -> name)),
        new Invented(
            "shuffled totals",
            TOTALS,
            "branch,units,y",
            shuffled(totals(true, (name, k) -> "Zwischensumme " + k))),
        new Invented(
            "all branches", TOTALS, "branch,units,y", shuffled(totals(true, (name, k) -> "All"))));
  }

  /** The rows are independent, however they are sorted, and a random split is fair. */
  public List<Invented> clean() {
    Function<String, Double> first = line -> Double.valueOf(line.substring(0, line.indexOf(',')));
    Function<String, Double> last =
        line -> Double.valueOf(line.substring(line.lastIndexOf(',') + 1));
    return List.of(
        clean("linear", names(4, "y"), linear()),
        clean("sorted by label", names(4, "y"), sorted(linear(), last)),
        clean("sorted by input", names(4, "y"), sorted(linear(), first)),
        clean("noise", names(12, "y"), tosses(500, 12)),
        clean("dated", "day," + names(4, "y"), prefixed(linear(), k -> START.plusDays(k))),
        clean("indexed", "id," + names(4, "y"), numbered(linear())),
        clean("species", names(4, "y"), rows(300, k -> row(around(k / 100, 4), "s" + k / 100))),
        clean(
            "bent",
            names(4, "y"),
            of(1000, 4, x -> row(x, x[0] * x[1] + Math.sin(2 * x[2]) + 0.05 * normal()))),
        clean("few categories", "a,b,c,y", of(900, 3, x -> row(levels(x, 1), x[0] > normal()))),
        clean("votes", names(12, "y"), latent(500, 12, value -> value > 0 ? 1 : 0)),
        clean("ratings", names(6, "y"), latent(2000, 6, value -> (int) Math.round(value))),
        clean(
            "two whole numbers",
            "a,b,y",
            of(3000, 2, x -> row(levels(x, 12), x[0] + x[1] > normal()))),
        clean(
            "rare class",
            "day,a,b,y",
            prefixed(of(1500, 2, x -> row(x, x[0] + normal() > 2.8)), k -> START.plusDays(k))),
        clean(
            "opening hours",
            "time,x,y",
            rows(
                1500,
                k ->
                    row(
                        LocalDateTime.of(2024, 1, 1, 0, 0).plusHours(k),
                        normal(),
                        (k % 24 >= 9 && k % 24 < 17 ? 3 : 0) + normal()))),
        clean(
            "births",
            "birth_date,x,y",
            of(500, 2, x -> row(START.plusDays((long) (900 * x[0])), x[1], x[0] + normal() / 2))),
        clean(
            "cars",
            "year,miles,y",
            of(600, 2, x -> row(2010 + Math.round(4 * x[0]), x[1], x[0] - x[1] + normal() / 2))),
        clean(
            "claims",
            "damage,age,y",
            rows(
                500,
                k ->
                    row(
                        k % 9 == 0 ? "Total loss" : "Minor",
                        random.nextInt(60),
                        Math.exp(normal() / 2 + (k % 9 == 0 ? 1 : 0))))),
        clean(
            "counts",
            names(5, "y"),
            rows(800, k -> row(random.ints(5, 0, 12).toArray(), random.nextInt(30)))),
        clean(
            "sorted by region",
            "region,a,b,y",
            rows(600, k -> row("r" + k / 100, around(k / 100 % 3, 2), k / 100 % 3 + normal()))),
        clean("wide and short", names(40, "y"), of(120, 40, x -> row(x, x[0] + x[1] > normal()))));
  }

  /** Too few groups for a key, each with its own inputs and coin toss. */
  public Invented farms() {
    return new Invented(
        "farms", "each value of", "farm," + names(8, "y"), groups(15, 40, 0.4, k -> "f" + k + ","));
  }

  /** Numbered stores, each with its own level of sales. */
  public Invented stores(String name) {
    double[] levels = noise(60);
    return clean(
        "stores",
        name + ",x,y",
        rows(
            1200,
            k -> {
              int store = random.nextInt(levels.length);
              double x = normal();
              return row(store + 1, x, 500 + 100 * levels[store] + 30 * x + 15 * normal());
            }));
  }

  private static Invented clean(String name, String header, List<String> rows) {
    return new Invented(name, "", header, rows);
  }

  private List<String> linear() {
    return of(500, 4, x -> row(x, 2 * x[0] - x[1] + normal()));
  }

  private List<String> tosses(int rows, int columns) {
    return of(rows, columns, x -> row(x, toss()));
  }

  private List<String> oversampled() {
    List<String> rows = new ArrayList<>(of(400, 8, x -> row(x, "no")));
    rows.addAll(times(13, of(30, 8, x -> row(x, "yes"))));
    return shuffled(rows);
  }

  /** Each group has a centre and a coin toss. */
  private List<String> groups(int count, int size, double spread, IntFunction<String> key) {
    List<String> rows = new ArrayList<>();
    for (int group = 0; group < count; group++) {
      double[] centre = noise(8);
      String label = toss();
      for (int k = 0; k < size; k++) {
        double[] near = DoubleStream.of(centre).map(x -> x + spread * normal()).toArray();
        rows.add(key.apply(group) + row(near, label));
      }
    }
    return rows;
  }

  private List<String> walks(IntFunction<String> time) {
    double[] now = new double[6];
    return rows(
        800,
        k -> {
          Arrays.setAll(now, column -> now[column] + normal());
          return time.apply(k) + row(now);
        });
  }

  /** Each shop has its own walks, and the shops alternate. */
  private List<String> panel() {
    double[][] now = new double[6][2];
    return rows(
        900,
        k -> {
          double[] own = now[k % 6];
          Arrays.setAll(own, column -> own[column] + normal());
          return row(START.plusDays(k / 6), "s" + k % 6, own);
        });
  }

  private List<String> totals(boolean below, BiFunction<String, Integer, String> title) {
    List<String> rows = new ArrayList<>();
    for (int branch = 0; branch < 20; branch++) {
      String name = "Branch " + (char) ('A' + branch);
      int[] units = random.ints(20, 5, 60).toArray();
      int[] cents = random.ints(20, 5000, 40_000).toArray();
      int top = rows.size();
      rows.addAll(rows(20, k -> row(name, units[k], cents[k] / 100.0)));
      rows.add(
          below ? rows.size() : top,
          row(
              title.apply(name, branch),
              IntStream.of(units).sum(),
              IntStream.of(cents).sum() / 100.0));
    }
    return rows;
  }

  /** Answers that all follow one hidden trait, and so often coincide. */
  private List<String> latent(int rows, int columns, Function<Double, Integer> answer) {
    return rows(
        rows,
        k -> {
          double trait = normal();
          return row(
              DoubleStream.of(noise(columns)).mapToInt(x -> answer.apply(trait + x / 2)).toArray(),
              trait > normal() / 2);
        });
  }

  private static int[] levels(double[] values, double scale) {
    return DoubleStream.of(values).mapToInt(value -> (int) Math.round(scale * value)).toArray();
  }

  private double[] around(int centre, int columns) {
    return DoubleStream.of(noise(columns)).map(x -> x + 2 * centre).toArray();
  }

  private double normal() {
    return random.nextGaussian();
  }

  private double[] noise(int count) {
    return DoubleStream.generate(this::normal).limit(count).toArray();
  }

  private String toss() {
    return random.nextBoolean() ? "yes" : "no";
  }

  private List<String> of(int rows, int columns, Function<double[], String> row) {
    return rows(rows, k -> row.apply(noise(columns)));
  }

  private static List<String> rows(int count, IntFunction<String> row) {
    return IntStream.range(0, count).mapToObj(row).toList();
  }

  private static List<String> times(int count, List<String> rows) {
    return Collections.nCopies(count, rows).stream().flatMap(List::stream).toList();
  }

  private List<String> shuffled(List<String> rows) {
    List<String> all = new ArrayList<>(rows);
    Collections.shuffle(all, random);
    return all;
  }

  private static List<String> sorted(List<String> rows, Function<String, Double> key) {
    return rows.stream().sorted(Comparator.comparing(key)).toList();
  }

  private static List<String> numbered(List<String> rows) {
    return prefixed(rows, k -> k);
  }

  private static List<String> prefixed(List<String> rows, IntFunction<Object> cell) {
    return rows(rows.size(), k -> cell.apply(k) + "," + rows.get(k));
  }

  private static String names(int inputs, String label) {
    return String.join(",", rows(inputs, k -> "x" + k)) + "," + label;
  }

  /** Arrays give several cells. */
  private static String row(Object first, Object... more) {
    return Stream.concat(Stream.of(first), Stream.of(more))
        .flatMap(cell ->
            cell instanceof double[] numbers
                ? Doubles.asList(numbers).stream()
                : cell instanceof int[] whole ? IntStream.of(whole).boxed() : Stream.of(cell))
        .map(cell ->
            cell instanceof Double number
                ? Double.toString(Math.round(100 * number) / 100.0)
                : cell.toString())
        .collect(Collectors.joining(","));
  }
}
