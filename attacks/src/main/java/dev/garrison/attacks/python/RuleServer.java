package dev.garrison.attacks.python;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.core.UserException;
import dev.garrison.core.process.HeapWatch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Runs rules and attacks for the Python process that started it, until its standard input ends.
 *
 * <p>That input has the lines {@code connect FOLDER} and {@code release NUMBER}. Each connection
 * has a thread, and can call any object. A request begins with its name and the object's number. An
 * answer begins with {@code ok}, or is a kind of failure and its message. Both ends are in one
 * wheel, so the format has no version.
 */
final class RuleServer {

  private final Map<Long, Served> served = new ConcurrentHashMap<>();

  private final Map<Long, LentMemory> memories = new ConcurrentHashMap<>();

  private RuleServer() {}

  public static void main(String[] none) throws IOException {
    HeapWatch.start();
    RuleServer server = new RuleServer();
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] words = line.split(" ", 2);
      switch (words[0]) {
        case "connect" -> server.connect(Path.of(words[1]));
        case "release" -> server.release(Long.parseLong(words[1]));
        default -> throw new IllegalStateException("unknown command " + line);
      }
    }
  }

  private void release(long number) {
    served.remove(number);
    memories.remove(number);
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
    PythonCaller.serve(python);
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
        case "rule" -> create(id, python, ServedRule::new);
        case "pre-aggregator" -> create(id, python, ServedPreAggregator::new);
        case "attack" -> create(id, python, ServedAttacks::create);
        case "lend" ->
            memories.computeIfAbsent(id, _ -> new LentMemory()).lend(python, this::answer);
        case "call" -> served.get(id).call(python);
        case "save" -> served.get(id).save(python);
        case "load" -> served.get(id).load(python);
        case "aim" -> {
          ServedRule rule = (ServedRule) served.get(python.readLong());
          ((ServedColluders) served.get(id)).aimAt(rule);
          python.writeText(PythonConnection.OK);
        }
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

  private void create(
      long id, PythonConnection python, BiFunction<String, RuleContext, Served> builder)
      throws IOException {
    String spec = python.readText();
    int n = python.readInt();
    int f = python.readInt();
    long seed = python.readLong();
    Served made = builder.apply(spec, RuleContext.of(n, f).withSeed(seed));
    served.put(id, made);
    python.writeText(PythonConnection.OK);
    python.writeInts(made instanceof ServedLocalAttack ? 1 : 0);
  }

  private static void fail(PythonConnection python, String kind, String message)
      throws IOException {
    python.writeText(kind);
    python.writeText(String.valueOf(message));
  }
}
