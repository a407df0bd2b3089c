package dev.garrison.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.spark.TaskContext;
import org.apache.spark.TaskKilledException;

/**
 * A child process that holds one model, and answers rows in their order. Its main class, {@code
 * PredictorMain}, describes the bytes. One thread at a time.
 */
final class Predictor implements AutoCloseable {
  /** With more unanswered rows than the child ever holds back, an answer is sure to come. */
  static final int FEWEST_PENDING = 3072;

  static final int MOST_PENDING = 4096;

  private static final byte MISSING = 0;
  private static final byte NUMBER = 1;
  private static final byte TEXT = 2;
  private static final byte END = 3;
  private static final int BUFFER = 1 << 16;
  private static final int GLANCE_MILLIS = 200;

  private final String model;
  private final Path folder;
  private final Child child;
  private final ByteBuffer cells = ByteBuffer.allocate(BUFFER);

  /** A thread takes the answers off the pipe, so that the child never stops reading. */
  private final BlockingQueue<byte[]> arrived = new LinkedBlockingQueue<>();

  private ByteBuffer answers = ByteBuffer.allocate(0);

  Predictor(Installation programs, FittedRun run) throws IOException {
    model = run.id();
    folder = Folders.create("model-");
    run.writeTo(folder);
    child =
        Child.answering(
            programs.command(
                "dev.garrison.deploy.task.PredictorMain", folder.toString(), "/dev/fd/3"),
            programs::forward);
    Thread reader = new Thread(this::receive, "answers of " + model);
    reader.setDaemon(true);
    reader.start();
  }

  private void receive() {
    byte[] buffer = new byte[BUFFER];
    try (InputStream in = child.answers()) {
      for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
        arrived.add(Arrays.copyOf(buffer, read));
      }
    } catch (IOException e) {
      System.err.println("warn: the model's answers cannot be read: " + e);
    } finally {
      arrived.add(new byte[0]);
    }
  }

  /** Whether it is alive, has this model, and owes nothing. */
  boolean isReadyFor(FittedRun run) {
    return model.equals(run.id()) && arrived.isEmpty();
  }

  /** Begins a table. A column's type is NUMBER, DATE or TEXT. */
  void begin(List<String> names, List<String> types) {
    room(Integer.BYTES).putInt(names.size());
    for (int k = 0; k < names.size(); k++) {
      string(names.get(k));
      string(types.get(k));
    }
  }

  void number(double value) {
    room(1 + Double.BYTES).put(NUMBER).putDouble(value);
  }

  void cell(Object value) {
    if (value == null) {
      room(1).put(MISSING);
    } else if (value instanceof Float single) {
      // By its shortest digits, as in training and in Parquet
      number(single.isNaN() ? Double.NaN : Double.parseDouble(Cells.text(value)));
    } else if (value instanceof Number number) {
      number(number.doubleValue());
    } else {
      room(1).put(TEXT);
      string(Cells.text(value));
    }
  }

  /** Ends the table. */
  void end() {
    room(1).put(END);
    flush();
  }

  private void string(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    room(Integer.BYTES).putInt(bytes.length);
    for (int from = 0; from < bytes.length; from += BUFFER) {
      int length = Math.min(BUFFER, bytes.length - from);
      room(length).put(bytes, from, length);
    }
  }

  private ByteBuffer room(int bytes) {
    if (cells.remaining() < bytes) {
      flush();
    }
    return cells;
  }

  void flush() {
    try {
      child.input().write(cells.array(), 0, cells.position());
      child.input().flush();
      cells.clear();
    } catch (IOException e) {
      RuntimeException failure = failure();
      failure.addSuppressed(e);
      throw failure;
    }
  }

  /** Waits for the next row's outputs. */
  void read(double[] outputs) {
    for (int k = 0; k < outputs.length; k++) {
      while (answers.remaining() < Double.BYTES) {
        byte[] more = await();
        answers =
            ByteBuffer.allocate(answers.remaining() + more.length).put(answers).put(more).flip();
      }
      outputs[k] = answers.getDouble();
    }
  }

  private byte[] await() {
    TaskContext task = TaskContext.get();
    try {
      while (task == null || !task.isInterrupted()) {
        byte[] more = arrived.poll(GLANCE_MILLIS, TimeUnit.MILLISECONDS);
        if (more != null && more.length == 0) {
          throw failure();
        } else if (more != null) {
          return more;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new TaskKilledException("cancelled while the model was computing");
  }

  private RuntimeException failure() {
    child.close();
    return child.status() == 2
        ? new Refusal(child.outcome().replaceFirst("^error: ", ""))
        : new IllegalStateException(
            "the model's process ended with status " + child.status() + " " + child.outcome());
  }

  @Override
  public void close() throws IOException {
    child.kill();
    child.close();
    Folders.delete(folder);
  }
}
