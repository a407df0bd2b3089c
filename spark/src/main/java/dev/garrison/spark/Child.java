package dev.garrison.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;

/**
 * A program of Garrison's distribution. It ends in order when its standard input does, which
 * happens however this JVM ends. Any thread.
 */
final class Child implements AutoCloseable {
  private static final int GLANCE_MILLIS = 500;

  private static final String OVERHEAD = "spark.executor.memoryOverhead";

  private final Process process;
  private final Thread reader;

  private volatile String outcome = "";

  /**
   * @param command with {@code --end-with-stdin}, unless it ends by itself
   * @param variables beside those of this process
   * @param lines gets its output
   */
  Child(List<String> command, Map<String, String> variables, Consumer<String> lines)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // A node has no use for Spark's secret
    builder.environment().remove("_SPARK_AUTH_SECRET");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().putAll(variables);
    if (TaskContext.get() != null) {
      SparkConf conf = SparkEnv.get().conf();
      // The JVM reads this variable first, so the user's options win
      memoryOption(conf::get, conf::getSizeAsMb)
          .ifPresent(option ->
              builder
                  .environment()
                  .merge("JAVA_TOOL_OPTIONS", option, (users, ours) -> ours + " " + users));
    }
    process = builder.start();
    BufferedReader output = process.inputReader(UTF_8);
    reader = new Thread(() -> forward(output, lines), "output of " + process.pid());
    reader.setDaemon(true);
    reader.start();
  }

  /** Runs a program that ends by itself, and kills it if the task or the thread is interrupted. */
  static Child run(List<String> command, Consumer<String> lines) throws IOException {
    Child child = new Child(command, Map.of(), lines);
    TaskContext task = TaskContext.get();
    try (child) {
      try {
        while (!child.awaitBriefly()) {
          if (task != null && task.isInterrupted()) {
            throw new InterruptedException();
          }
        }
      } catch (InterruptedException e) {
        child.kill();
        throw (IOException) new InterruptedIOException("cancelled").initCause(e);
      }
    }
    return child;
  }

  long pid() {
    return process.pid();
  }

  /** Ends a program that has nothing to save. It still has to be closed. */
  void kill() {
    // Unlike the process's own method, this leaves its streams open for their readers
    process.toHandle().destroyForcibly();
  }

  private void forward(BufferedReader output, Consumer<String> lines) {
    output
        .lines()
        .forEach(line -> {
          lines.accept(line);
          if (line.startsWith("result: ")
              || line.startsWith("error: ")
              || line.startsWith("stopped: ")) {
            outcome = line;
          }
        });
  }

  /** Writes to the program's standard input. If it has ended, its status and outcome say why. */
  void send(byte[] bytes) throws IOException, InterruptedException {
    try {
      process.getOutputStream().write(bytes);
      process.getOutputStream().flush();
    } catch (IOException e) {
      if (!awaitBriefly()) {
        throw e;
      }
    }
  }

  /** Waits a moment; returns whether the program has ended. */
  boolean awaitBriefly() throws InterruptedException {
    return process.waitFor(GLANCE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** The exit status, once it has ended. */
  int status() {
    return process.exitValue();
  }

  /** Its line with the result or the error, once it is closed. */
  String outcome() {
    return outcome;
  }

  /** Asks the program to end, and waits for that. */
  @Override
  public void close() {
    try {
      process.getOutputStream().close();
      process.waitFor();
      reader.join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns a JVM option with the task's share of the overhead, where the executor's container has
   * a limit. Without it, the child would size its heap by the whole container.
   *
   * @param setting Spark's value for a key, or else a default
   * @param mebibytes its size for a key
   */
  static Optional<String> memoryOption(
      BinaryOperator<String> setting, ToLongFunction<String> mebibytes) {
    if (setting.apply(OVERHEAD, "").isEmpty()
        || !setting.apply("spark.master", "").matches("yarn|k8s:.*")) {
      return Optional.empty();
    }
    int tasks =
        Integer.parseInt(setting.apply("spark.executor.cores", "1"))
            / Integer.parseInt(setting.apply("spark.task.cpus", "1"));
    return Optional.of("-XX:MaxRAM=" + mebibytes.applyAsLong(OVERHEAD) / Math.max(1, tasks) + "m");
  }
}
