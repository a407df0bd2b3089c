package dev.garrison.tools.evaluate;

import com.google.common.io.MoreFiles;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.results.scores.ScoreLines;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How good a checkpoint is on the test examples.
 *
 * @param step updates made so far
 * @param loss mean loss, without regularization
 * @param first share of examples whose class has the greatest output; NaN for a regression
 * @param five share of those whose class is among the five greatest; NaN for a regression
 * @param further the other scores, by their keys in a run's evaluations
 */
record Scores(long step, double loss, double first, double five, Map<String, Double> further) {
  /** The columns of a table that an earlier release began. */
  static final String SHORT_HEADER = "step,loss,prec1,prec5";

  /** The names of {@link #row}'s values. */
  static final String HEADER = SHORT_HEADER + "," + String.join(",", ScoreLines.columns());

  /** Returns a table's first line; empty if the file is empty or absent. */
  static Optional<String> headerOf(Path file) {
    return file.toFile().length() == 0
        ? Optional.empty()
        : Optional.of(
            UncheckedIo.get(MoreFiles.asCharSource(file, StandardCharsets.UTF_8)::readFirstLine));
  }

  /** Adds a row to a table, in the columns that the table has. */
  void appendTo(Path file) {
    Optional<String> header = headerOf(file);
    String text =
        (header.isEmpty() ? HEADER + "\n" : "")
            + (header.orElse(HEADER).equals(HEADER) ? row() : shortRow())
            + "\n";
    UncheckedIo.run(
        () -> Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND));
  }

  /** For people; Prec@1 and Prec@5 in percent, as DETOX gives them. */
  String line() {
    String pairs = ScoreLines.pairs(further);
    return String.format(Locale.ROOT, "step %d: loss %.4f", step, loss)
        + (Double.isNaN(first)
            ? ""
            : String.format(
                Locale.ROOT, ", Prec@1 %.2f %%, Prec@5 %.2f %%", 100 * first, 100 * five))
        + (pairs.isEmpty() ? "" : "," + pairs);
  }

  /** For programs. An undefined score is an empty cell. */
  String row() {
    return shortRow()
        + ScoreLines.columns().stream()
            .map(key -> "," + Objects.toString(further.get(key), ""))
            .collect(Collectors.joining());
  }

  /** The values of {@link #SHORT_HEADER}. */
  String shortRow() {
    return String.format(Locale.ROOT, "%d,%.6f,", step, loss)
        + (Double.isNaN(first)
            ? ","
            : String.format(Locale.ROOT, "%.4f,%.4f", 100 * first, 100 * five));
  }
}
