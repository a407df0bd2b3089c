package dev.garrison.sites.member;

import com.google.common.base.Ascii;
import com.google.common.io.MoreFiles;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.DurableLog;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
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
  private long gradients;
  private double runCost;

  SiteLog(PrivateFolder home) throws IOException {
    for (SiteLimits.Limit limit :
        List.of(SiteLimits.Limit.MAX_STEPS, SiteLimits.Limit.BUDGET_PER_RUN)) {
      if (!Files.exists(home.path().resolve(FILE)) && SiteLimits.read(home).has(limit)) {
        throw new UserException(
            "%s: is gone, so --%s cannot be enforced; restore it, or create it empty to count from zero"
                .formatted(home.path().resolve(FILE), limit.option()));
      }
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

  /** Sets what the lines of the following updates say for {@link LoggedCharges}. */
  synchronized void setCharges(long gradients, double runCost) {
    this.gradients = gradients;
    this.runCost = runCost;
  }

  synchronized void event(Event kind, String text) {
    append(kind, OptionalLong.empty(), OptionalLong.empty(), Optional.of(text));
  }

  /** To be called before the first byte leaves. */
  synchronized void send(Send kind, OptionalLong step, long bytes, String text) {
    append(
        kind, step, OptionalLong.of(bytes), text.isEmpty() ? Optional.empty() : Optional.of(text));
  }

  private void append(Enum<?> kind, OptionalLong step, OptionalLong bytes, Optional<String> text) {
    boolean charged = kind == Send.UPDATE && gradients > 0;
    LogLine line =
        new LogLine(
            Instant.now().truncatedTo(ChronoUnit.MILLIS),
            run,
            Ascii.toLowerCase(kind.name()),
            step,
            bytes,
            charged ? OptionalLong.of(gradients) : OptionalLong.empty(),
            charged ? OptionalDouble.of(runCost) : OptionalDouble.empty(),
            text);
    try {
      out.append((torn ? "\n" : "") + LogLine.JSON.text(line));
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
