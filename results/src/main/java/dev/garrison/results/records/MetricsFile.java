package dev.garrison.results.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * {@code metrics.csv}: a row for every training step. A row is in the file when {@link #append}
 * returns. One thread at a time.
 */
public final class MetricsFile implements AutoCloseable {
  private final BufferedWriter writer;

  /**
   * Opens a file; creates it and its folders if necessary. Removes rows of steps after {@code
   * startStep}, since the run makes these steps again.
   *
   * @param startStep updates made before this run, 0 for a new run
   * @throws UserException if the file has other columns
   */
  public MetricsFile(Path file, long startStep) throws IOException {
    if (Files.exists(file) && Files.size(file) > 0) {
      checkHeader(file);
      addChecksumColumn(file);
      FaultTotals.keep(file, startStep);
      LineFiles.cutAfterLast(file, line -> isHeader(line) || isUpTo(startStep, line));
    }
    writer = LineFiles.append(file, StepMetrics.HEADER);
    writer.flush();
  }

  /** Appends a row. */
  public void append(StepMetrics metrics) throws IOException {
    writer.write(metrics.toRow() + "\n");
    writer.flush();
  }

  /**
   * Passes on every row of a file, in order. Ignores lines of another format and an incomplete last
   * line.
   */
  public static void read(Path file, Consumer<StepMetrics> eachRow) throws IOException {
    LineFiles.read(file, line -> StepMetrics.parse(line).ifPresent(eachRow));
  }

  @Override
  public void close() throws IOException {
    writer.close();
  }

  private static boolean isHeader(String line) {
    return line.equals(StepMetrics.HEADER);
  }

  private static boolean isUpTo(long step, String line) {
    return StepMetrics.parse(line).filter(row -> row.step() <= step).isPresent();
  }

  private static void checkHeader(Path file) throws IOException {
    try (BufferedReader reader = Files.newBufferedReader(file, UTF_8)) {
      String header = reader.readLine();
      // A killed process may leave the header incomplete.
      if (header == null || !StepMetrics.HEADER.startsWith(header)) {
        throw new UserException(
            "%s: expected the columns %s, got \"%s\"; move the file away"
                .formatted(file, StepMetrics.HEADER, header));
      }
    }
  }

  /** For a run that began before there were checksums. */
  private static void addChecksumColumn(Path file) throws IOException {
    if (StepMetrics.HEADER.equals(
        MoreFiles.asCharSource(file, UTF_8).readFirstLine() + ",checksum")) {
      StringBuilder text = new StringBuilder(StepMetrics.HEADER + "\n");
      read(file, row -> text.append(row.toRow()).append('\n'));
      Durable.write(file, text.toString());
    }
  }
}
