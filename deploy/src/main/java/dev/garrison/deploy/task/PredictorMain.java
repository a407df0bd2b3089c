package dev.garrison.deploy.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.core.cli.Program;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.parquet.ColumnType;
import dev.garrison.experiments.internal.tables.TypedRows;
import dev.garrison.runner.internal.ConsoleLog;
import dev.garrison.runner.internal.Libraries;
import dev.garrison.runner.training.Prediction;
import dev.garrison.runner.training.TrainedModel;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers the rows of one table after another for a Spark executor, until standard input ends. The
 * other end is {@code dev.garrison.spark.Predictor}, of the same build. One thread.
 *
 * <p>A table is its number of columns, each column's name and {@link ColumnType} as strings, its
 * cells, and {@link #END}. A cell is a tag and then nothing, a double or a string. A string is its
 * length and its UTF-8. An answer is a double for each class's probability, or the value of a
 * regression. All is big-endian. Answers lag by up to 2,048 rows until the table ends.
 */
@Internal
public final class PredictorMain {
  static {
    ConsoleLog.select();
  }

  private static final byte MISSING = 0;
  private static final byte NUMBER = 1;
  private static final byte TEXT = 2;
  private static final byte END = 3;
  private static final int BUFFER = 1 << 16;

  private final InputStream in;
  private final OutputStream out;
  private final ByteBuffer answers = ByteBuffer.allocate(BUFFER);
  private ByteBuffer cells = ByteBuffer.allocate(BUFFER).flip();
  private boolean ended;

  private PredictorMain(InputStream in, OutputStream out) {
    this.in = in;
    this.out = out;
  }

  /**
   * Serves, and ends the process with its status.
   *
   * @param words the run's folder, and the file for the answers, since a JVM may log to its output
   */
  public static void main(String[] words) {
    System.exit(
        Program.<RuntimeException>run(
            () -> {
              try (OutputStream out = new FileOutputStream(words[1]);
                  TrainedModel model =
                      Libraries.tensorFlowDuring(() -> TrainedModel.load(Path.of(words[0])))) {
                new PredictorMain(System.in, out).serve(model);
              }
              return 0;
            }));
  }

  private void serve(TrainedModel model) {
    while (fill(Integer.BYTES)) {
      int width = cells.getInt();
      List<String> names = new ArrayList<>();
      List<ColumnType> types = new ArrayList<>();
      for (int k = 0; k < width; k++) {
        names.add(text());
        types.add(ColumnType.valueOf(text()));
      }
      ended = false;
      model.predictRows(new TypedRows("a partition", names, types, () -> row(width)), this::answer);
    }
  }

  /** Null from the table's end on. */
  private Object[] row(int width) {
    Object[] row = new Object[width];
    for (int k = 0; k < width && !ended; k++) {
      switch (next(1).get()) {
        case MISSING -> {}
        case NUMBER -> row[k] = next(Double.BYTES).getDouble();
        case TEXT -> row[k] = text();
        case END -> ended = true;
        default -> throw new IllegalStateException("the executor's Garrison is another build");
      }
    }
    return ended ? null : row;
  }

  private String text() {
    byte[] text = new byte[next(Integer.BYTES).getInt()];
    next(text.length).get(text);
    return new String(text, UTF_8);
  }

  private ByteBuffer next(int bytes) {
    if (cells.remaining() < bytes && !fill(bytes)) {
      throw new UncheckedIOException(new EOFException("the executor has gone"));
    }
    return cells;
  }

  /** Reads until so many bytes are at hand; false if the input ends before. */
  private boolean fill(int bytes) {
    // The executor may be waiting for them before it sends more
    flush();
    if (bytes > cells.capacity()) {
      cells = ByteBuffer.allocate(bytes).put(cells).flip();
    }
    try {
      while (cells.remaining() < bytes) {
        cells.compact();
        int read = in.read(cells.array(), cells.position(), cells.remaining());
        if (read < 0) {
          return false;
        }
        cells.position(cells.position() + read).flip();
      }
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void answer(Prediction prediction) {
    float[] probabilities = prediction.probabilities();
    if (probabilities.length == 0) {
      put(prediction.value());
    }
    for (float probability : probabilities) {
      put(probability);
    }
  }

  private void put(double value) {
    if (!answers.putDouble(value).hasRemaining()) {
      flush();
    }
  }

  private void flush() {
    try {
      out.write(answers.array(), 0, answers.position());
      answers.clear();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
