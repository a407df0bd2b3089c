package dev.garrison.sites.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The log of a Java or Python site, with its sends summed by run and kind. */
public final class LogSummary {
  /** A task, a decision or another line that is not a send. */
  public record Event(Instant time, String run, String kind, String text) {}

  /** The sends of one kind in one run. */
  public record Sends(
      String run, String kind, long count, long bytes, Instant first, Instant last) {
    private Sends plus(Sends later) {
      return new Sends(run, kind, count + later.count, bytes + later.bytes, first, later.last);
    }
  }

  private final List<Event> events = new ArrayList<>();
  private final Map<List<String>, Sends> sends = new LinkedHashMap<>();
  private final LoggedCharges charges = new LoggedCharges();
  private long unreadable;

  private LogSummary() {}

  /**
   * Reads a home's log, also while its site runs.
   *
   * @throws UserException if the folder is no home, or the log has a later format
   */
  public static LogSummary read(Path home) throws IOException {
    return readFile(HomeFiles.existing(home).path().resolve(SiteLog.FILE));
  }

  static LogSummary readFile(Path file) throws IOException {
    LogSummary summary = new LogSummary();
    if (Files.exists(file)) {
      // This reader replaces a character that a crash cut in two
      try (BufferedReader in =
          new BufferedReader(new InputStreamReader(Files.newInputStream(file), UTF_8))) {
        in.lines().filter(line -> !line.isBlank()).forEach(line -> summary.add(file, line));
      }
    }
    return summary;
  }

  private void add(Path file, String line) {
    LogLine.JSON.parseIntact(file, line).ifPresentOrElse(this::add, () -> unreadable++);
  }

  private void add(LogLine line) {
    charges.add(line);
    if (line.bytes().isPresent()) {
      long bytes = line.bytes().getAsLong();
      Sends one = new Sends(line.run(), line.kind(), 1, bytes, line.time(), line.time());
      sends.merge(List.of(line.run(), line.kind()), one, Sends::plus);
    } else {
      events.add(new Event(line.time(), line.run(), line.kind(), line.text().orElse("")));
    }
  }

  LoggedCharges charges() {
    return charges;
  }

  /** The events in order. */
  public ImmutableList<Event> events() {
    return ImmutableList.copyOf(events);
  }

  /** The sums, in the order of their first sends. */
  public ImmutableList<Sends> sends() {
    return ImmutableList.copyOf(sends.values());
  }

  /** The number of updates in all runs. */
  public long updates() {
    return sends.values().stream()
        .filter(some -> some.kind().equals("update"))
        .mapToLong(Sends::count)
        .sum();
  }

  /** The number of lines that are cut off or damaged. */
  public long unreadable() {
    return unreadable;
  }
}
