package dev.garrison.results.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Doubles;
import dev.garrison.aggregators.NoteSink;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code plugin-notes.csv}: a row for each number that a rule or an attack noted. The file exists
 * once there is one. Not thread-safe.
 */
public final class NotesFile implements AutoCloseable {
  /** Its name in a run's folder. */
  public static final String NAME = "plugin-notes.csv";

  private static final String HEADER = "step,name,worker,byzantine,value";
  private static final Pattern LINE =
      Pattern.compile("(\\d{1,18}),([^,]+),(?:,|(\\d{1,9}),([01])),([^,]+)");

  /**
   * One number.
   *
   * @param step from 1, as in {@code metrics.csv}
   * @param worker {@link NoteSink#NO_WORKER} for a number of the whole step
   * @param byzantine whether the worker ran a simulated attack at this step
   */
  public record Row(long step, String name, int worker, boolean byzantine, double value) {
    /** Returns whether the number belongs to a worker. */
    public boolean hasWorker() {
      return worker != NoteSink.NO_WORKER;
    }
  }

  private final Path file;
  private BufferedWriter writer;

  /**
   * Continues a run's file. Removes the rows after {@code startStep}, since the run repeats those
   * steps.
   */
  public NotesFile(Path dir, long startStep) throws IOException {
    file = dir.resolve(NAME);
    LineFiles.cutAfterStep(file, HEADER, startStep);
  }

  /** Appends the rows of a step. */
  public void append(List<Row> rows) throws IOException {
    if (writer == null) {
      writer = LineFiles.append(file, HEADER);
    }
    for (Row row : rows) {
      String owner = row.hasWorker() ? row.worker() + "," + (row.byzantine() ? 1 : 0) : ",";
      writer.write(row.step() + "," + row.name() + "," + owner + "," + row.value() + "\n");
    }
    writer.flush();
  }

  /** Passes on a run's rows in order, if it has any. Skips lines that a crash has damaged. */
  public static void read(Path dir, Consumer<Row> eachRow) {
    if (!Files.exists(dir.resolve(NAME))) {
      return;
    }
    try {
      // This decoder accepts a last line that ends within a character.
      Reader text = new InputStreamReader(Files.newInputStream(dir.resolve(NAME)), UTF_8);
      LineFiles.read(new BufferedReader(text), line -> parse(line).ifPresent(eachRow));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<Row> parse(String line) {
    Matcher cells = LINE.matcher(line);
    if (!cells.matches()) {
      return Optional.empty();
    }
    long step = Long.parseLong(cells.group(1));
    int worker = cells.group(3) == null ? NoteSink.NO_WORKER : Integer.parseInt(cells.group(3));
    boolean byzantine = "1".equals(cells.group(4));
    return Optional.ofNullable(Doubles.tryParse(cells.group(5)))
        .map(value -> new Row(step, cells.group(2), worker, byzantine, value));
  }

  @Override
  public void close() throws IOException {
    if (writer != null) {
      writer.close();
    }
  }
}
