package dev.garrison.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkEnv;
import org.apache.spark.TaskContext;

/**
 * A program of Garrison's distribution. It ends in order when its standard input does, which
 * happens however this JVM ends. Any thread.
 */
final class Child implements AutoCloseable {
  private static final int GLANCE_MILLIS = 500;
  private static final int MOST_NOTES = 100;

  private final Process process;
  private final Thread reader;
  private final Queue<String> notes = new ArrayBlockingQueue<>(MOST_NOTES);
  private volatile String outcome = "";

  /**
   * @param command with {@code --end-with-stdin}, unless it ends by itself
   * @param variables beside those of this process
   */
  Child(List<String> command, Map<String, String> variables) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // A node has no use for Spark's secret
    builder.environment().remove("_SPARK_AUTH_SECRET");
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().putAll(variables);
    if (TaskContext.get() != null) {
      SparkConf conf = SparkEnv.get().conf();
      // The JVM reads this variable first, so the user's options win
      ChildMemory.option(conf::get, conf::getSizeAsMb)
          .ifPresent(
              option ->
                  builder
                      .environment()
                      .merge("JAVA_TOOL_OPTIONS", option, (users, ours) -> ours + " " + users));
    }
    process = builder.start();
    reader = new Thread(this::forward, "output of " + process.pid());
    reader.setDaemon(true);
    reader.start();
  }

  private void forward() {
    process
        .inputReader(UTF_8)
        .lines()
        .forEach(
            line -> {
              System.out.println(line);
              if (line.startsWith("result: ") || line.startsWith("error: ")) {
                outcome = line;
              } else if (line.startsWith("info: ") || line.startsWith("warn: ")) {
                notes.offer(line);
              }
            });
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

  /** The first lines that it logged. */
  List<String> notes() {
    return List.copyOf(notes);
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
}
