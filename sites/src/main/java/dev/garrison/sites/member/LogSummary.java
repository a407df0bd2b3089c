package dev.garrison.sites.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.UserJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    Optional<String> format = Optional.empty();
    try {
      UserJson json = UserJson.parse(file.toString(), line);
      format = Optional.of(json.get(StoredFormat.KEY).word());
      add(json);
    } catch (UserException | DateTimeException damaged) {
      unreadable++;
    }
    format.ifPresent(version -> StoredFormat.HOME_RECORDS.check(file, version));
  }

  private void add(UserJson line) {
    Instant time = Instant.parse(line.get("time").text());
    String run = line.get("run").text();
    String kind = line.get("kind").text();
    charges.add(run, kind, line);
    Optional<UserJson> bytes = line.find("bytes");
    if (bytes.isPresent()) {
      sends.merge(
          List.of(run, kind),
          new Sends(run, kind, 1, (long) bytes.get().real(), time, time),
          Sends::plus);
    } else {
      events.add(new Event(time, run, kind, line.find("text").map(UserJson::text).orElse("")));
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
