package dev.garrison.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;

/**
 * What came of a program.
 *
 * @param status exit status
 * @param out standard output
 * @param err standard error
 */
public record Outcome(int status, String out, String err) {
  /** A program that returns its exit status. */
  @FunctionalInterface
  public interface Program {
    int run() throws InterruptedException;
  }

  /** Runs a program inside the test's process. */
  public static Outcome of(Program program) {
    try (Printed printed = new Printed()) {
      int status = program.run();
      return new Outcome(status, printed.out(), printed.err());
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Runs a process to its end, with nothing to read. */
  public static Outcome of(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      CompletableFuture<String> err =
          CompletableFuture.supplyAsync(() -> text(process.getErrorStream()));
      String out = text(process.getInputStream());
      return new Outcome(process.waitFor(), out, err.join());
    } finally {
      process.destroyForcibly();
    }
  }

  private static String text(InputStream stream) {
    try {
      return new String(stream.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The last line of standard output. */
  public String lastLine() {
    String[] lines = out.strip().split("\n");
    return lines[lines.length - 1];
  }

  /** A value of the result line. */
  public double result(String key) {
    for (String part : lastLine().split(" ")) {
      if (part.startsWith(key + "=")) {
        return Double.parseDouble(part.substring(key.length() + 1));
      }
    }
    throw new AssertionError("no " + key + " in: " + lastLine() + "\n" + err);
  }
}
