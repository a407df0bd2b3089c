package dev.garrison.cluster.internal.site;

import com.google.common.base.Ascii;
import com.google.common.io.MoreFiles;
import com.google.gson.JsonObject;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.DurableLog;
import dev.garrison.core.internal.StoredFormat;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.OptionalLong;

/**
 * Appends to a home's log, which has one JSON object a line. A line is on the disk when its method
 * returns, and a failure is an {@link UncheckedIOException}. Any thread.
 */
final class SiteLog implements Closeable {
  static final String FILE = "log.jsonl";

  /** What leaves the site. */
  enum Send {
    JOINED,
    UPDATE,
    SCORES,
    STATE,
    NOTICE
  }

  /** What happens at the site. */
  enum Event {
    TASK,
    ACCEPTED,
    REFUSED,
    PENDING,
    APPROVED,
    LIMITS,
    DATA,
    MODEL,
    LEFT,
    COMPLETE
  }

  private final Path file;
  private final DurableLog out;

  private String run = "";
  private boolean torn;

  SiteLog(PrivateFolder home) throws IOException {
    if (!Files.exists(home.path().resolve(FILE))
        && SiteLimits.read(home).has(SiteLimits.Limit.MAX_STEPS)) {
      throw new UserException(
          home.path().resolve(FILE)
              + ": is gone, so --max-steps cannot be enforced; restore it, or create it empty to count from zero");
    }
    file = HomeFiles.touch(home, FILE);
    long size = Files.size(file);
    torn = size > 0 && MoreFiles.asByteSource(file).slice(size - 1, 1).read()[0] != '\n';
    out = new DurableLog(file);
  }

  /** Names the run of the following lines; empty if the server gives it no identity. */
  synchronized void setRun(String run) {
    this.run = run;
  }

  synchronized void event(Event kind, String text) {
    JsonObject line = line(kind);
    line.addProperty("text", text);
    append(line);
  }

  /** To be called before the first byte leaves. */
  synchronized void send(Send kind, OptionalLong step, long bytes, String text) {
    JsonObject line = line(kind);
    step.ifPresent(number -> line.addProperty("step", number));
    line.addProperty("bytes", bytes);
    if (!text.isEmpty()) {
      line.addProperty("text", text);
    }
    append(line);
  }

  private JsonObject line(Enum<?> kind) {
    JsonObject line = StoredFormat.HOME_RECORDS.newObject();
    line.addProperty("time", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
    line.addProperty("run", run);
    line.addProperty("kind", Ascii.toLowerCase(kind.name()));
    return line;
  }

  private void append(JsonObject line) {
    try {
      out.append((torn ? "\n" : "") + line + "\n");
      torn = false;
    } catch (IOException e) {
      torn = true;
      throw new UncheckedIOException(file + ": " + Reason.of(e), Reason.at(file, e));
    }
  }

  @Override
  public synchronized void close() throws IOException {
    out.close();
  }
}
