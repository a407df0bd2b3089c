package dev.garrison.experiments.datasets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.leaks.InventedTables;
import dev.garrison.data.tables.LoggedWarnings;
import dev.garrison.data.tables.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the arguments out of each of the reader's messages, and reads the table again with them.
 * The table must then be accepted, and the message must be gone.
 */
class TableRemediesTest {
  private static final String ARGUMENT =
      "(?:'[a-z-]+:[^']+'|(?<![\\w/-])[a-z-]+:(?:[\\w+-]|,(?=\\S))+)";

  /** Arguments that are given together, and those that they replace. */
  private static final Pattern REMEDY =
      Pattern.compile(
          "(?<!as under |several: )(%1$s(?: and %1$s)*)(?:, in place of (%1$s(?: and %1$s)*))?"
              .formatted(ARGUMENT));

  @TempDir private Path folder;
  private final Random random = new Random(1);

  /** A column c of 60 cells, an unrelated one, and a label. */
  private Path column(IntFunction<Object> cell) {
    return column("c", 60, cell);
  }

  private Path column(String name, int rows, IntFunction<Object> cell) {
    return Tables.write(
        folder,
        name + ",x,y",
        rows,
        k -> cell.apply(k) + "," + random.nextInt(900) + "," + random.nextBoolean());
  }

  private Path label(IntFunction<Object> cell) {
    return Tables.write(folder, "x,y", 90, k -> random.nextInt(900) + "," + cell.apply(k));
  }

  private Path invented(String name) throws IOException {
    return InventedTables.named(name).write(folder);
  }

  private static void follow(Path file, String given, String finding, int remedies) {
    follow(file, given, finding, remedies, "");
  }

  /**
   * @param remedies how many the message offers
   * @param name what the user writes for NAME
   */
  private static void follow(Path file, String given, String finding, int remedies, String name) {
    List<String> messages;
    try (LoggedWarnings log = new LoggedWarnings()) {
      List<String> notes = Tables.read(file, given).notes();
      // A logged line has the remedy for all columns, and a note only that for its own.
      messages = Stream.concat(log.lines().stream(), notes.stream()).toList();
    } catch (UserException e) {
      messages = List.of(e.getMessage());
    }
    Tables.assertSays(finding, messages);
    String message =
        messages.stream().filter(one -> one.contains(finding)).findFirst().orElseThrow();
    List<String> followed = new ArrayList<>();
    for (Matcher remedy = REMEDY.matcher(message); remedy.find(); ) {
      Map<String, String> arguments = new LinkedHashMap<>(parse(given));
      if (remedy.group(2) != null) {
        assertTrue(arguments.entrySet().containsAll(parse(remedy.group(2)).entrySet()), message);
        arguments.keySet().removeAll(parse(remedy.group(2)).keySet());
      }
      arguments.putAll(parse(remedy.group(1).replace("NAME", name)));
      String typed =
          arguments.entrySet().stream()
              .map(one -> one.getKey() + ":(" + one.getValue() + ")")
              .collect(Collectors.joining(","));
      for (String note : Tables.read(file, typed).notes()) {
        assertFalse(note.contains(finding), () -> typed + " leaves " + note);
      }
      followed.add(typed);
    }
    assertEquals(remedies, followed.size(), () -> followed + " from " + message);
  }

  private static Map<String, String> parse(String arguments) {
    Map<String, String> all = new LinkedHashMap<>();
    for (String word : Splitter.on(" and ").omitEmptyStrings().split(arguments)) {
      all.putAll(PluginSpec.parse("csv," + word.replace("'", "")).args());
    }
    return all;
  }

  @Test
  void forIdentifiers() {
    follow(column(k -> "n" + k), "", "looks like an identifier:", 1);
    follow(column("c", 1400, k -> "n" + k), "", "can be inputs", 1);
    follow(column(k -> "n" + k), "identifiers:drop", "or free text", 1);
    follow(column("id", 60, k -> 7 * k), "identifiers:drop", "or free text", 1);
    follow(column("id", 60, k -> k), "", "is a row index", 1);
    follow(column("", 60, k -> k), "", "is a row index", 1);
    Path sorted = Tables.write(folder, "c,x,y", 60, k -> k + "," + k % 7 + "," + (k < 30));
    follow(sorted, "", "is a row index", 1);
    follow(column("y", 60, k -> k % 2), "", "occurs twice", 1);
  }

  @Test
  void forColumnsOfAnotherKind() {
    follow(column(k -> "00" + k % 7), "", "leading zeros", 1);
    follow(column(k -> LocalDate.of(2024, 1, 1 + k % 9)), "", "holds dates", 1);
    follow(column(k -> 7 * k + " kg"), "isolated:true", "is no number or date", 2);
    follow(column(k -> 7 * k + " kg"), "identifiers:drop,isolated:true", "have units", 1);
    follow(column(k -> k == 5 ? "4+" : k % 4), "", "expected a number", 3);
    follow(column(k -> k == 5 ? 1_000_000 : random.nextInt(99)), "", "mark of its own", 1);
  }

  @Test
  void forMissingCells() {
    follow(column(k -> k == 5 ? "" : k % 9), "", "is empty", 2);
    follow(column(k -> k == 5 ? "NA" : k % 9), "", "stands for a missing value; fill", 3);
    follow(label(k -> k % 5 == 0 ? "NA" : k % 2 == 0), "", "stands for a missing value; fill", 3);
    follow(column(k -> k % 5 == 0 ? k : ""), "missing:drop", "rows are dropped", 2, "c");
    follow(column(k -> k % 5 == 0 ? -999 : k), "", "-999 fills", 1);
    follow(column(k -> k % 5 == 0 ? -999 : k), "isolated:true", "-999 fills", 1);
    follow(column(k -> k % 5 == 0 ? "NA" : "w" + k % 3), "", "is one of the categories", 1);
  }

  @Test
  @Tag("gate")
  void forSeveralColumnsAtOnce() {
    follow(threeColumns(60, k -> k % 61 == 5 ? "w" + k : k % 9), "", "expected a number", 3);
    follow(
        threeColumns(60, k -> k % 61 == 5 ? "NA" : k % 9), "", "stands for a missing value (", 3);
    follow(threeColumns(1400, k -> "n" + k), "", "can be inputs", 1);
    follow(threeColumns(60, k -> "n" + k), "", "looks like an identifier:", 1);
    follow(threeColumns(60, k -> "00" + k % 7), "", "leading zeros", 1);
    follow(threeColumns(60, k -> 7 * k + " kg"), "isolated:true", "is no number or date", 2);
    follow(threeColumns(60, k -> 7 * k + " kg"), "identifiers:drop,isolated:true", "have units", 1);
    follow(
        threeColumns(60, k -> k % 5 > 0 ? k : k < 60 ? -999 : 9999), "isolated:true", " fills ", 1);
    follow(
        threeColumns(60, k -> k % 61 == 5 ? 1_000_000 : random.nextInt(99)),
        "",
        "mark of its own",
        1);
  }

  /** The names need quotes, and hold the signs that separate names. */
  private Path threeColumns(int rows, IntFunction<Object> cell) {
    return Tables.write(
        folder,
        "a,\"b, in %\",c+d,x,y",
        rows,
        k ->
            "%s,%s,%s,%d,%s"
                .formatted(
                    cell.apply(k),
                    cell.apply(k + rows),
                    cell.apply(k + 2 * rows),
                    random.nextInt(900),
                    random.nextBoolean()));
  }

  @Test
  void forTheLabel() {
    follow(label(k -> k % 9 == 0 ? 9999 : k), "", "9999 fills", 2);
    follow(label(k -> k == 9 ? 5000 : k), "", "if it is a real value", 1);
    follow(label(k -> "aAb".charAt(k % 3)), "", "differ only in case", 2);
    follow(label(k -> "00" + k % 30), "", "look like codes", 2);
    follow(label(k -> k % 2), "label:from-schema", "label is missing", 2, "y");
  }

  @Test
  void forTheNotation() throws IOException {
    follow(column(k -> "0" + (1 + k % 9) + "/02/2024"), "", "may begin with the day", 3);
    follow(column(k -> k % 2 == 0 ? "1.52" + k % 9 : k), "", "if it means", 1);
    Path latin = Files.writeString(folder.resolve("l.csv"), "x,y\n1,é\n2,e\n3,e\n", ISO_8859_1);
    follow(latin, "", "not text in UTF-8", 2, "latin1");
  }

  @Test
  void forTheHeader() {
    Path numbers = Tables.write(folder, "5,7,1", 30, k -> k % 9 + "," + k % 8 + "," + k % 2);
    follow(numbers, "", "no header was found", 1);

    Path words = Tables.write(folder, "a,b", 30, k -> "w" + k % 3 + ",v" + k % 2);
    follow(words, "", "is taken for the columns' names", 1);
    Path named = Tables.write(folder, "a,b", 30, k -> k % 7 + "," + k % 2);
    follow(named, "header:false", "if this line holds names", 1);
    follow(named, "separator:tab,header:true", "has one cell", 1);
  }

  @Test
  void forTypedFiles() throws Exception {
    Path codes = Path.of(getClass().getResource("/formats/codes.parquet").toURI());
    follow(codes, "missing:mean", "is nested", 1);
    follow(codes, "drop:tags", "zip is stored as text", 1);
  }

  @Test
  @Tag("gate")
  void forScoresThatAreTooGood() throws IOException {
    Path copies = invented("numbered copies");
    for (String given : List.of("split:hash", "split:random")) {
      follow(copies, given, "copies of training rows", 1);
    }
    follow(copies, "", "equal inputs together", 1);
    Path patients = invented("patients");
    follow(patients, "", "a split by the column", 1);
    for (String given : List.of("split:random", "split:inputs", "split:latest,split-by:x0")) {
      follow(patients, given, "looks like the key", 1);
    }
    follow(invented("specimens"), "", "looks like the key", 2);
    follow(new InventedTables(1).farms().write(folder), "", "each value of", 2);
    Path batches = invented("numbered batches");
    follow(batches, "", "the label jumps", 3);
    for (String given : List.of("split:random", "split:latest")) {
      follow(batches, given, "near copies", 1);
      follow(batches, given, "the label jumps", 2);
    }
    follow(invented("walks"), "split:hash", "close in time", 1);
    follow(invented("steps"), "split:random", "close in time", 1);
    follow(invented("walks"), "split-by:day", "close in time", 1);
    follow(invented("undated walks"), "split:random", "neighbouring rows", 2);
    follow(
        Tables.write(folder, "x,why,y", 90, k -> random.nextInt(900) + ",w" + k % 2 + "," + k % 2),
        "",
        "alone nearly gives",
        1);
  }
}
