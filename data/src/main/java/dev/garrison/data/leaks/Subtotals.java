package dev.garrison.data.leaks;

import com.google.common.primitives.Ints;
import dev.garrison.core.text.Phrases;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the rows that hold the sums of other rows, wherever they are. A word like "total" is
 * neither needed nor enough, since there are total losses too: the numbers have to add up.
 */
public final class Subtotals {
  private static final Pattern TOTAL =
      Pattern.compile(
          "(?iu)(?<!\\p{L})((sub|sous)?tota(l|ls|le|ux|al)|sum|suma|somme|итого|всего)(?!\\p{L})|summe|gesamt|ergebnis|[合小总總][計计]");

  private static final int MOST_COLUMNS = 12;

  /** A larger table may leave no memory for a second copy of its categories. */
  private static final int MOST_GROUPED_ROWS = 200_000;

  private static final int LEAST_PARTS = 10;
  private static final int LISTED = 5;

  /** Totals may be sums of unrounded values. */
  private static final double ROUNDING = 1e-3;

  /** Where a word marks the totals, some of their parts may have been dropped. */
  private static final double WITH_WORD = 0.03;

  private static final double WITHOUT_WORD = 1e-5;
  private static final double LEAST_COVERED = 0.8;

  /**
   * The rows of totals.
   *
   * @param text a clause that names their lines, and the column that proves them
   */
  public record Found(BitSet rows, String text) {}

  private final RawTable table;
  private final List<RawColumn> numbers;
  private final List<RawColumn> categories;

  private final boolean strict;

  private Subtotals(RawTable table, boolean strict) {
    this.strict = strict;
    this.table = table;
    numbers =
        Stream.concat(Stream.of(table.label()), table.inputs().stream())
            .filter(RawColumn::isNumber)
            .limit(MOST_COLUMNS)
            .toList();
    categories = table.inputs().stream().filter(RawColumn::isCategory).limit(MOST_COLUMNS).toList();
  }

  /**
   * Returns the largest set of rows that some column proves to be totals.
   *
   * @param strict whether most totals need several parts; stored runs have done without that
   */
  public static Optional<Found> find(RawTable table, boolean strict) {
    return new Subtotals(table, strict).find();
  }

  private Optional<Found> find() {
    BitSet named = named();
    List<int[]> groupings =
        table.size() > MOST_GROUPED_ROWS
            ? List.of()
            : categories.stream().map(this::words).toList();
    List<Found> all = new ArrayList<>();
    for (RawColumn column : numbers) {
      double[] values = filled(column, 0).toArray();
      Stream.concat(
              Stream.of(
                  besideParts(values, true), besideParts(values, false), ifSums(values, named)),
              groupings.stream()
                  .flatMap(words -> Stream.of(ofOneWord(values, words), ofEachWord(values, words))))
          .filter(rows -> !rows.isEmpty())
          .forEach(rows -> all.add(new Found(rows, describe(column, rows))));
    }
    return all.stream().max(Comparator.comparingInt(found -> found.rows().cardinality()));
  }

  private String describe(RawColumn column, BitSet rows) {
    List<Long> lines = rows.stream().mapToObj(table.lines()::get).toList();
    String subject = lines.size() == 1 ? "line %s holds" : "lines %s hold";
    return subject.formatted(Phrases.firstFew(lines, LISTED, String::valueOf))
        + " the sums of other rows, as in "
        + column.field();
  }

  /** The rows that have a word for a total. */
  private BitSet named() {
    BitSet rows = new BitSet();
    for (RawColumn column : categories) {
      BitSet words = new BitSet();
      IntStream.range(0, column.words().size())
          .filter(word -> namesTotal(column.words().get(word)))
          .forEach(words::set);
      for (int row = 0; !words.isEmpty() && row < table.size(); row++) {
        double word = table.value(row, column);
        if (!Double.isNaN(word) && words.get((int) word)) {
          rows.set(row);
        }
      }
    }
    return rows;
  }

  /** These rows, if they add up to the others: once, or once for each level of totals. */
  private static BitSet ifSums(double[] values, BitSet rows) {
    double own = rows.stream().mapToDouble(row -> values[row]).sum();
    double rest = IntStream.range(0, values.length).mapToDouble(row -> values[row]).sum() - own;
    return addUp(own, rest, rows.cardinality(), values.length) ? rows : new BitSet();
  }

  /** Returns whether a cell has a word for a total. */
  public static boolean namesTotal(String cell) {
    return TOTAL.matcher(cell).find();
  }

  /** Returns whether the sum of the rows with such a word proves them to be totals of the rest. */
  public static boolean addUp(double own, double rest, long rows, long all) {
    return mayBeTotals(rows, all)
        && IntStream.rangeClosed(1, 3).anyMatch(times -> close(own, times * rest, WITH_WORD));
  }

  /** The rows of a category such as "All", or of empty cells, that add up to the others. */
  private static BitSet ofOneWord(double[] values, int[] words) {
    double[] sums = new double[Ints.max(words) + 1];
    int[] counts = new int[sums.length];
    double all = 0;
    for (int row = 0; row < values.length; row++) {
      sums[words[row]] += values[row];
      counts[words[row]]++;
      all += values[row];
    }
    BitSet rows = new BitSet();
    for (int word = 0; word < sums.length; word++) {
      // Small whole numbers add up by chance
      if (mayBeTotals(counts[word], values.length)
          && close(sums[word], all - sums[word], WITHOUT_WORD)
          && Series.distinct(values).length > 2 * LEAST_PARTS) {
        int found = word;
        IntStream.range(0, words.length).filter(row -> words[row] == found).forEach(rows::set);
      }
    }
    return rows;
  }

  /** The largest row of each category, if in nearly all it is the sum of the others. */
  private static BitSet ofEachWord(double[] values, int[] words) {
    double[] sums = new double[Ints.max(words) + 1];
    int[] counts = new int[sums.length];
    int[] largest = new int[sums.length];
    for (int row = 0; row < values.length; row++) {
      int word = words[row];
      sums[word] += values[row];
      if (counts[word]++ == 0 || values[row] > values[largest[word]]) {
        largest[word] = row;
      }
    }
    BitSet rows = new BitSet();
    int covered = 0;
    for (int word = 0; word < sums.length; word++) {
      double total = values[largest[word]];
      if (counts[word] > 2 && close(total, sums[word] - total, ROUNDING)) {
        rows.set(largest[word]);
        covered += counts[word];
      }
    }
    return covered >= LEAST_COVERED * values.length && differ(values, rows) ? rows : new BitSet();
  }

  /** Each row's word. Missing cells have the number after the last. */
  private int[] words(RawColumn column) {
    return filled(column, column.words().size()).mapToInt(word -> (int) word).toArray();
  }

  private DoubleStream filled(RawColumn column, double fill) {
    return table.rows().stream()
        .mapToDouble(row -> Double.isNaN(row[column.index()]) ? fill : row[column.index()]);
  }

  /** A short cycle like 1, 2, 3 adds up too, but always to the same total. */
  private static boolean differ(double[] values, BitSet totals) {
    double[] sums = totals.stream().mapToDouble(row -> values[row]).toArray();
    return 2 * Series.distinct(sums).length > sums.length
        && Series.distinct(values).length >= LEAST_PARTS;
  }

  private static boolean mayBeTotals(long rows, long all) {
    return all - rows >= Math.max(LEAST_PARTS, 1.5 * rows);
  }

  /** The totals that stand below their parts, or above them, if nearly all rows are such parts. */
  private BitSet besideParts(double[] values, boolean below) {
    BitSet totals = new BitSet();
    double open = 0;
    int parts = 0;
    int nonzero = 0;
    int covered = 0;
    int singleLead = 0;
    double sinceHigher = 0;
    double all = 0;
    double sizes = 0;
    for (int k = 0; k < values.length; k++) {
      int row = below ? k : values.length - 1 - k;
      double value = values[row];
      if (nonzero >= (totals.isEmpty() ? 2 : 1) && close(value, open, ROUNDING)) {
        totals.set(row);
        covered += parts;
        // In a slowly changing column, each number is close to the one before it
        singleLead += nonzero == 1 ? 1 : -1;
        sinceHigher += open;
        all += open;
        open = 0;
        parts = 0;
        nonzero = 0;
      } else if (parts == 0
          && (close(value, sinceHigher, ROUNDING) || close(value, all, ROUNDING))) {
        totals.set(row);
        sinceHigher = 0;
      } else {
        open += value;
        sizes += Math.abs(value);
        parts++;
        nonzero += value == 0 ? 0 : 1;
      }
    }
    int count = totals.cardinality();
    // A running sum of mixed signs meets values by chance
    boolean certain =
        covered >= LEAST_COVERED * (values.length - count)
            && mayBeTotals(count, values.length)
            && !(strict && singleLead > 0)
            && Math.abs(all) >= sizes / 2
            && differ(values, totals);
    return certain ? totals : new BitSet();
  }

  private static boolean close(double value, double sum, double tolerance) {
    return sum != 0 && Math.abs(value - sum) <= tolerance * Math.abs(sum);
  }
}
