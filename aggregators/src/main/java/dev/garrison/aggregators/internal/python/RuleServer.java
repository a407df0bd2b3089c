package dev.garrison.aggregators.internal.python;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Rules;
import dev.garrison.core.UserException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs rules for the Python process that started it, until its standard input ends.
 *
 * <p>That input has the lines {@code connect FOLDER} and {@code release RULE}. Each connection has
 * a thread, and can call any rule. A request begins with its name and the rule's number. An answer
 * begins with {@link #OK}, or is a kind of failure and its message. Both ends are in one wheel, so
 * the format has no version.
 */
final class RuleServer {
  static final String OK = "ok";

  private final Map<Long, ServedRule> rules = new ConcurrentHashMap<>();

  private RuleServer() {}

  public static void main(String[] none) throws IOException {
    RuleServer server = new RuleServer();
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case "connect" -> server.connect(Path.of(words[1]));
        case "release" -> server.rules.remove(Long.parseLong(words[1]));
        default -> throw new IllegalStateException("unknown command " + line);
      }
    }
  }

  private void connect(Path folder) throws IOException {
    try {
      PythonConnection python = new PythonConnection(folder);
      Thread thread = new Thread(() -> serve(python), "python");
      thread.setDaemon(true);
      thread.start();
    } catch (IOException e) {
      // After Ctrl-C, Python has deleted these files and no longer waits
      if (Files.exists(folder.resolve("ring")) && Files.exists(folder.resolve("socket"))) {
        throw e;
      }
    }
  }

  private void serve(PythonConnection python) {
    try (python) {
      while (true) {
        answer(python);
        python.flush();
      }
    } catch (IOException closed) {
      // Python has ended or abandoned a call. Its rules stay, for its other connections.
    }
  }

  private void answer(PythonConnection python) throws IOException {
    String request = python.readText();
    long id = python.readLong();
    try {
      switch (request) {
        case "create" -> create(id, python);
        case "aggregate" -> rules.get(id).aggregate(python);
        default -> throw new IllegalStateException("unknown request " + request);
      }
    } catch (NotEnoughProposalsException e) {
      fail(python, "rows", e.getMessage());
    } catch (UserException | IllegalArgumentException e) {
      fail(python, "user", e.getMessage());
    } catch (OutOfMemoryError e) {
      fail(python, "memory", "the JVM's heap is full; set -Xmx in GARRISON_JAVA_OPTS");
    } catch (RuntimeException | LinkageError e) {
      fail(python, "internal", Throwables.getStackTraceAsString(e));
    }
  }

  private void create(long id, PythonConnection python) throws IOException {
    String spec = python.readText();
    int n = python.readInt();
    int f = python.readInt();
    long seed = python.readLong();
    rules.put(id, new ServedRule(Rules.of(spec, n, f, seed)));
    python.writeText(OK);
  }

  private static void fail(PythonConnection python, String kind, String message)
      throws IOException {
    python.writeText(kind);
    python.writeText(String.valueOf(message));
  }
}
