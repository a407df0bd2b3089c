package dev.garrison.tools.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import dev.garrison.core.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * The user's script as one site of a rehearsal. Python's {@code garrison._rehearsal} is the other
 * end: it appends lines to the file {@code events}, and waits for the file {@code turn}. One
 * thread.
 */
final class RehearsedSite {
  private static final String WARNING = "warning ";
  private static final String TRACEBACK = "Traceback (most recent call last):";
  private static final int READ_BYTES = 1 << 16;
  private static final int SHOWN_LINES = 20;
  private static final int KILLED = 128 + 9;

  private final RehearsalPlan plan;
  private final Path dir;
  private final long logStart;
  private final ProcessGroup process;
  private long read;
  private boolean ready;
  private boolean done;

  /** Starts the script. */
  RehearsedSite(RehearsalPlan plan, int number, Path dir) throws IOException {
    this.plan = plan;
    this.dir = dir;
    Files.deleteIfExists(dir.resolve("turn"));
    Files.write(dir.resolve("events"), new byte[0]);
    logStart = log().toFile().length();
    ProcessBuilder script =
        ProcessGroup.prepare(plan.command())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    describeIn(script.environment(), number);
    process = new ProcessGroup(script);
  }

  private void describeIn(Map<String, String> environment, int number) {
    String ofLauncher = environment.getOrDefault("GARRISON_UNSET", "") + " GARRISON_UNSET";
    environment.keySet().removeAll(Splitter.on(' ').splitToList(ofLauncher));
    environment.put("GARRISON_REHEARSAL", dir.toAbsolutePath().toString());
    environment.put(
        "GARRISON_REHEARSAL_ATTACK",
        plan.lies(number) && plan.attack().isLocal() ? plan.attack().spec() : "");
    environment.put("GARRISON_REHEARSAL_JARS", System.getProperty("java.class.path"));
    environment.put("GARRISON_SITE_NUMBER", Integer.toString(number));
    environment.put("GARRISON_SITE_COUNT", Integer.toString(plan.sites()));
    environment.putIfAbsent("PYTHONUNBUFFERED", "1");
    // Each site would otherwise start a thread for every core
    int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / plan.sites());
    environment.putIfAbsent("OMP_NUM_THREADS", Integer.toString(threads));
  }

  String name() {
    return dir.getFileName().toString();
  }

  Path log() {
    return dir.resolve("log");
  }

  ProcessGroup process() {
    return process;
  }

  /** Whether the script has reached its call of Garrison. */
  boolean isReady() {
    return ready;
  }

  /** Lets the script go on after the run. */
  void giveTurn() throws IOException {
    Files.write(dir.resolve("turn"), new byte[0]);
  }

  /** Takes in what the script has reported since; returns what is wrong, if it has ended badly. */
  Optional<String> check(Consumer<String> warnings) throws IOException {
    // In this order, the events of a script that has ended are complete
    OptionalInt status = process.status();
    readEvents(warnings);
    if (status.isEmpty() || (status.getAsInt() == 0 && done)) {
      return Optional.empty();
    } else if (status.getAsInt() == KILLED) {
      return Optional.of("was killed, perhaps for lack of memory");
    } else if (status.getAsInt() != 0) {
      return Optional.of("failed with status " + status.getAsInt());
    }
    return Optional.of(
        ready
            ? "ended before the run did; the script must take part in all rounds"
            : "ended without joining; %s must call garrison.transformers.train, garrison.lightning.fit or garrison.flower.join, or loop over a garrison.Site"
                .formatted(ShellWords.join(plan.command())));
  }

  private void readEvents(Consumer<String> warnings) throws IOException {
    byte[] news = MoreFiles.asByteSource(dir.resolve("events")).slice(read, Long.MAX_VALUE).read();
    int whole = news.length;
    while (whole > 0 && news[whole - 1] != '\n') {
      whole--;
    }
    read += whole;
    for (String event : new String(news, 0, whole, UTF_8).lines().toList()) {
      ready |= event.equals("ready");
      done |= event.equals("done");
      if (event.startsWith(WARNING)) {
        warnings.accept(event.substring(WARNING.length()));
      }
    }
  }

  /** The end of the script's output: from its first traceback on, or else the last lines. */
  List<String> lastWords() throws IOException {
    long from = Math.max(logStart, Files.size(log()) - READ_BYTES);
    String text = new String(MoreFiles.asByteSource(log()).slice(from, READ_BYTES).read(), UTF_8);
    // A progress bar redraws its line, and may stand before the traceback
    List<String> lines =
        Splitter.onPattern("\r?\n")
            .splitToStream(text.substring(Math.max(0, text.indexOf(TRACEBACK))).stripTrailing())
            .map(line -> line.substring(line.lastIndexOf('\r') + 1))
            .filter(line -> !line.isBlank())
            .toList();
    return text.contains(TRACEBACK)
        ? lines
        : lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size());
  }
}
