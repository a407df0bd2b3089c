package dev.garrison.tools.signsgd;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.results.records.NamedFileStream;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A CSV file with one metric after every epoch. One thread at a time. */
final class MetricTable implements Closeable {
  private static final MathContext DIGITS = new MathContext(7);

  private final BufferedWriter writer;
  private final boolean isLoss;

  /**
   * Opens a file.
   *
   * @param metric {@code loss} or {@code acc}
   * @param epochs number of epochs whose rows are kept; all others are removed
   * @throws UserException if one of these rows is missing
   */
  MetricTable(Path file, String metric, long epochs) throws IOException {
    isLoss = metric.equals("loss");
    String header = "Epoch,Training %s,Test %s\n".formatted(metric, metric);
    Durable.write(file, epochs == 0 ? header : header + rows(file, epochs));
    writer =
        new BufferedWriter(
            new OutputStreamWriter(new NamedFileStream(file, StandardOpenOption.APPEND), UTF_8));
  }

  /** The first rows of a file, one for each epoch. */
  private static String rows(Path file, long epochs) throws IOException {
    // Text after the last line break is an incomplete row
    String[] lines = Files.exists(file) ? Files.readString(file).split("\n", -1) : new String[0];
    StringBuilder rows = new StringBuilder();
    for (int epoch = 1; epoch <= epochs; epoch++) {
      if (epoch >= lines.length - 1 || !lines[epoch].startsWith(epoch + ",")) {
        throw new UserException(
            "%s: lacks epoch %d of the run that would resume; give --loss, --acc and --verbose as when it began, or start again with --overwrite"
                .formatted(file, epoch));
      }
      rows.append(lines[epoch]).append('\n');
    }
    return rows.toString();
  }

  /** Adds a row. The next {@link #flush} writes it to the file. */
  void add(long epoch, Scores scores) throws IOException {
    double training = isLoss ? scores.trainingLoss() : scores.trainingAcc();
    double test = isLoss ? scores.testLoss() : scores.testAcc();
    writer.write("%d,%s,%s\n".formatted(epoch, text(training), text(test)));
  }

  /** A number with seven significant digits, the precision of a float. */
  private static String text(double value) {
    return Double.isFinite(value)
        ? new BigDecimal(value).round(DIGITS).stripTrailingZeros().toString()
        : Double.toString(value);
  }

  void flush() throws IOException {
    writer.flush();
  }

  @Override
  public void close() throws IOException {
    writer.close();
  }
}
