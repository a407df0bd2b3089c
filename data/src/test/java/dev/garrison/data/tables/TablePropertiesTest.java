package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Floats;
import dev.garrison.core.UserException;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.testing.Nightly;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.csv.CSVFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random tables, written by the JDK's own formats in the ways of several countries. */
@Tag("gate")
class TablePropertiesTest {
  private static final int ROWS = 12;

  @TempDir Path folder;

  private final SplittableRandom random = new SplittableRandom(Nightly.seed(42));

  private record Example(double amount, LocalDate day, String word, boolean label) {}

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** The first row decides the order of day and month, and the second lacks its amount. */
  private List<Example> examples() {
    return IntStream.range(0, ROWS)
        .mapToObj(k ->
            new Example(
                k == 1 ? Double.NaN : random.nextInt(-200_000_000, 200_000_000) / 100.0,
                k == 0 ? LocalDate.of(2020, 1, 31) : LocalDate.ofEpochDay(random.nextInt(30_000)),
                any("Süd", "a, b", "c;d", "say \"e\"", "two\nlines", "None"),
                k % 2 == 0))
        .toList();
  }

  private static String clean(List<Example> examples) {
    return examples.stream()
        .map(one ->
            CSVFormat.DEFAULT.format(
                Double.isNaN(one.amount()) ? "" : one.amount(), one.day(), one.word(), one.label()))
        .collect(Collectors.joining("\n", "amount,day,word,label\n", "\n"));
  }

  /** A row of empty cells is no example in training, but gets a prediction. */
  private String saved(List<Example> examples, boolean mayHaveEmptyCells) {
    CSVFormat format = CSVFormat.DEFAULT.builder().setDelimiter(any(",", ";", "\t", "|")).get();
    NumberFormat amounts =
        new DecimalFormat(
            any("0.00", "#,##0.00", "¤#,##0.00;(¤#,##0.00)", "#,##0.00 ¤", "0.00;0.00-"),
            DecimalFormatSymbols.getInstance(
                Locale.forLanguageTag(any("en-US", "de-DE", "fr-FR", "de-CH", "sv-SE", "pt-BR"))));
    DateTimeFormatter days =
        DateTimeFormatter.ofPattern(
            any("yyyy/MM/dd", "dd.MM.yyyy", "M/d/yy", "d MMM yyyy", "EEEE, MMMM d, yyyy"),
            Locale.US);
    int from = random.nextInt(2);
    int to = random.nextInt(5, 7);
    Function<List<Object>, String> line = cells -> format.format(cells.subList(from, to).toArray());
    List<String> lines = new ArrayList<>();
    lines.add(
        any("", "Report, 2024", "# exported", line.apply(List.of("", "Title", "", "", "", ""))));
    lines.add(line.apply(List.of("", "amount", "day ", "word", "label", "")));
    for (Example one : examples) {
      lines.add(
          line.apply(
              List.of(
                  lines.size(),
                  Double.isNaN(one.amount())
                      ? any("", "NA", "null", "#N/A", "-")
                      : amounts.format(one.amount()),
                  days.format(one.day()),
                  one.word(),
                  one.label(),
                  "")));
    }
    String emptyRow = mayHaveEmptyCells ? line.apply(Collections.nCopies(6, "")) : "";
    lines.add(random.nextInt(2, lines.size()), any("", "  ", emptyRow));
    return String.join(any("\n", "\r\n", "\r"), lines);
  }

  private Path encoded(String text) throws IOException {
    Path file = folder.resolve("saved");
    try (OutputStream plain = Files.newOutputStream(file);
        OutputStream out = random.nextBoolean() ? new GZIPOutputStream(plain) : plain) {
      String encoding = any("UTF-8", "UTF-16LE", "UTF-16BE");
      String mark = encoding.equals("UTF-8") ? any("", "\ufeff") : "\ufeff";
      out.write((mark + text).getBytes(Charset.forName(encoding)));
    }
    return file;
  }

  @Test
  void howATableIsSavedChangesNeitherTrainingNorPrediction() throws IOException {
    for (int trial = 0; trial < Tier.choose(30, 100); trial++) {
      List<Example> examples = examples();
      Path twin = Tables.write(folder, clean(examples));
      String arguments = "missing:mean,test-file:%s,label:%s".formatted(twin, any("label", "last"));
      CsvTable expected = Tables.read(twin, arguments);
      String text = saved(examples, true);
      Path file = encoded(text);
      CsvTable table = assertDoesNotThrow(() -> Tables.read(file, arguments), text);
      assertEquals(Tables.fingerprint(expected), Tables.fingerprint(table), text);
      assertEquals(expected.schema().digest(), table.schema().digest(), text);

      String other = saved(examples, false);
      try (TableReader reader =
          TableReader.open(
              encoded(other),
              Schema.parse(table.schema().toJson(), "s"),
              SchemaAnnotations.NONE,
              "",
              Optional.empty())) {
        float[] inputs = new float[ROWS * table.schema().shape().features()];
        assertEquals(ROWS, reader.read(inputs, ROWS), other);
        assertEquals(0, reader.read(inputs, ROWS), other);
        assertArrayEquals(Tables.inputs(expected.split().train()), inputs, other);
      }
    }
  }

  @Test
  void aDamagedTableGivesFiniteInputsOrOneLine() {
    int refused = 0;
    int trials = Tier.choose(100, 300);
    for (int trial = 0; trial < trials; trial++) {
      StringBuilder text = new StringBuilder(saved(examples(), true));
      for (int k = random.nextInt(3); k >= 0; k--) {
        int at = random.nextInt(text.length() + 1);
        text.replace(
            at,
            at + (random.nextInt(10) == 0 ? 1000 : random.nextInt(4)),
            any("", "\"", ",", ";", "\n", "e308", "may", " ", "-", "%", "99999"));
      }
      try {
        Split split =
            Tables.read(
                    Tables.write(folder, text.toString()),
                    any("missing:mean", "missing:drop", "missing:mean,reading:literal"))
                .split();
        assertTrue(
            Floats.asList(Floats.concat(Tables.inputs(split.train()), Tables.inputs(split.test())))
                .stream()
                .allMatch(Float::isFinite),
            text::toString);
      } catch (UserException e) {
        assertEquals(1, e.getMessage().lines().count(), e::getMessage);
        refused++;
      }
    }
    assertTrue(refused > 0 && refused < trials, "refused: " + refused);
  }
}
