package dev.garrison.data.tables;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.TableOptions;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.datasets.CsvOptions;
import dev.garrison.experiments.datasets.CsvTable;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.Treatment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads tables with arguments as a user types them. The label is last unless they name it. */
public final class Tables {
  private final ImmutableMap<String, String> given;

  private Tables(String arguments) {
    given = PluginSpec.parse(Strings.isNullOrEmpty(arguments) ? "csv" : "csv," + arguments).args();
  }

  public static CsvTable read(Path file, String arguments) {
    return new Tables(arguments).read(file);
  }

  private CsvTable read(Path file) {
    return CsvTable.read(
        new CsvChoices(
            file,
            text("label").orElse("last"),
            constant("header", CsvChoices.Header.AUTO),
            text("test-file").map(Path::of),
            OptionalDouble.empty(),
            1,
            constant("task", CsvChoices.Task.AUTO),
            constant("missing", TableInputs.Missing.REFUSE),
            constant("separator", CsvChoices.Separator.AUTO)),
        new CsvOptions(
            text("drop"),
            text("category"),
            text("number"),
            text("date"),
            text("scale").map(Boolean::valueOf).orElse(true),
            constant("decimal", Notation.Decimal.AUTO),
            constant("date-order", Notation.DateOrder.AUTO),
            text("missing-values"),
            text("encoding"),
            text("skip-lines").map(Integer::valueOf).orElse(0),
            text("schema").map(Path::of),
            constant("reading", CsvOptions.Reading.AUTO)),
        new TableOptions(
            text("split").map(word -> constant("split", Treatment.Method.RANDOM)),
            text("split-by"),
            text("calendar").map(Boolean::valueOf).orElse(false),
            constant("identifiers", TableOptions.Identifiers.KEEP),
            text("mapping").map(Path::of),
            text("isolated").map(Boolean::valueOf).orElse(false),
            text("sheet"),
            text("source"),
            text("exclude-sources"),
            text("text"),
            text("text-buckets").stream().mapToInt(Integer::parseInt).findFirst(),
            constant("notation", TableOptions.NotationScope.BY_SOURCE),
            constant("totals", Treatment.Totals.DROP),
            text("ignore-case").map(Boolean::valueOf).orElse(false),
            constant("findings", TableOptions.Findings.ACT),
            constant("guesses", TableOptions.Guesses.LOSSLESS),
            constant("codes", TableOptions.Codes.STRICT)),
        new TableCache());
  }

  /** A new file, with a line end for each tilde. */
  public static Path write(Path folder, String text) {
    try {
      return Files.writeString(Files.createTempFile(folder, "t", ".csv"), text.replace('~', '\n'));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A new file with a first line, and a row for each number below the count. */
  public static Path write(Path folder, String first, int count, IntFunction<String> row) {
    return write(
        folder,
        IntStream.range(0, count).mapToObj(row).collect(Collectors.joining("~", first + "~", "")));
  }

  public static DataFingerprint fingerprint(CsvTable table) {
    return new DataFingerprint(
        table.split().train().fingerprint(), table.split().test().fingerprint());
  }

  public static float[] inputs(Dataset data) {
    Batch all = new Batch(data.shape(), data.size());
    Arrays.fill(all.inputs(), Float.NaN);
    IntStream.range(0, data.size()).forEach(k -> data.read(k, all, k));
    return all.inputs();
  }

  /** With null, that nothing is said. */
  public static void assertSays(String part, List<String> notes) {
    assertTrue(
        part == null ? notes.isEmpty() : notes.stream().anyMatch(note -> note.contains(part)),
        notes::toString);
  }

  public static void assertRefuses(String part, Runnable reading) {
    String message = assertThrows(UserException.class, reading::run).getMessage();
    assertTrue(message.contains(part) && message.lines().count() == 1, message);
  }

  private Optional<String> text(String key) {
    return Optional.ofNullable(given.get(key));
  }

  private <E extends Enum<E>> E constant(String key, E otherwise) {
    return text(key)
        .map(word ->
            Enum.valueOf(
                otherwise.getDeclaringClass(), word.toUpperCase(Locale.ROOT).replace('-', '_')))
        .orElse(otherwise);
  }
}
