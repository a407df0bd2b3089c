package dev.garrison.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A process and what it says, on both of its outputs. It does not outlive this. */
public final class RunningProgram implements AutoCloseable {
  private static final int MINUTES = 5;

  private final Process process;
  private final CompletableFuture<Void> read;

  /** What was said and nobody looked at; empty at the end. */
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

  private final List<String> seen = new ArrayList<>();

  /** Starts it. */
  public RunningProgram(ProcessBuilder builder) throws IOException {
    process = builder.redirectErrorStream(true).start();
    read =
        CompletableFuture.runAsync(
            this::read,
            task -> {
              Thread reader = new Thread(task, "output of " + process.pid());
              reader.setDaemon(true);
              reader.start();
            });
  }

  private void read() {
    try (BufferedReader out = process.inputReader(UTF_8)) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        lines.add(Optional.of(line));
      }
    } catch (IOException e) {
      lines.add(Optional.of("reading failed: " + e));
    }
    lines.add(Optional.empty());
  }

  /** Waits for a line with this in it; an error is not waited through. */
  public String await(String part) throws InterruptedException {
    Optional<String> line = lines.poll(MINUTES, TimeUnit.MINUTES);
    while (line != null && line.isPresent()) {
      seen.add(line.get());
      if (line.get().contains(part)) {
        return line.get();
      }
      assertFalse(line.get().startsWith("error: "), this::text);
      line = lines.poll(MINUTES, TimeUnit.MINUTES);
    }
    String when = line == null ? "in " + MINUTES + " minutes" : "until it ended";
    return fail("no line with \"" + part + "\" " + when + ":\n" + text());
  }

  /** Waits for the end; the exit status. */
  public int status() throws Exception {
    assertTrue(process.waitFor(MINUTES, TimeUnit.MINUTES), this::text);
    read.get(MINUTES, TimeUnit.MINUTES);
    return process.exitValue();
  }

  /** All it said so far. */
  public String text() {
    List<Optional<String>> more = new ArrayList<>();
    lines.drainTo(more);
    more.forEach(line -> line.ifPresent(seen::add));
    return String.join("\n", seen);
  }

  /** Lines with this in them. */
  public long count(String part) {
    return text().lines().filter(line -> line.contains(part)).count();
  }

  /** Its number. */
  public long pid() {
    return process.pid();
  }

  /**
   * Sends it a signal.
   *
   * @param name like HUP
   */
  public void signal(String name) throws IOException, InterruptedException {
    signal(name, pid());
  }

  /** Sends any process a signal. */
  public static void signal(String name, long pid) throws IOException, InterruptedException {
    assertEquals(0, new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start().waitFor());
  }

  /** SIGTERM; what it says can still be read. */
  public void terminate() {
    process.toHandle().destroy();
  }

  /** SIGKILL. */
  @Override
  public void close() {
    process.destroyForcibly();
  }
}
