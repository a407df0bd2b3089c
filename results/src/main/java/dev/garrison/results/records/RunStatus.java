package dev.garrison.results.records;

import com.google.common.base.Ascii;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.core.text.Escape;
import dev.garrison.sites.server.Attendance;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a federation's server is doing, as it writes to its run's folder every second.
 *
 * @param since when the state began
 * @param heartbeat when the server wrote this
 * @param progress when the latest step ended, or the state began if that is later
 * @param notes on some sites, by name, such as why they have not joined
 * @param reason for a failure; otherwise empty
 */
public record RunStatus(
    State state,
    Instant since,
    Instant heartbeat,
    Instant progress,
    @Json.Inline Attendance sites,
    Map<String, String> notes,
    String reason) {
  /** The file's name in a run's folder. */
  public static final String FILE = "status.json";

  /** A server that writes nothing for so long is dead. */
  public static final Duration DEAD_AFTER = Duration.ofSeconds(15);

  private static final StoredJson<RunStatus> JSON =
      new StoredJson<>(
          RunStatus.class,
          StoredFormat.STATUS,
          Json.INDENTED,
          "start the server again, which replaces it");

  /** A run's states. A server never writes stalled or dead: its reader infers them. */
  @Json.Hyphenated
  public enum State {
    WAITING,
    TRAINING,
    STALLED,
    DEAD,
    STOPPED,
    FAILED,
    COMPLETE;

    /** Its name in files and metrics. */
    public String word() {
      return Ascii.toLowerCase(name());
    }

    /** Whether a server is running. */
    public boolean isAlive() {
      return this == WAITING || this == TRAINING || this == STALLED;
    }

    /** Whether the run is under way or done. */
    public boolean isHealthy() {
      return this == WAITING || this == TRAINING || this == COMPLETE;
    }
  }

  /** The status in a run's folder; empty for a run without real sites, or of an earlier release. */
  public static Optional<RunStatus> read(Path dir) {
    return JSON.find(dir.resolve(FILE));
  }

  /** The file's text. */
  public String toJson() {
    return JSON.text(this);
  }

  /**
   * The status as a reader judges it.
   *
   * @param stalledAfter the longest time that a step may take
   */
  public RunStatus at(Instant now, Duration stalledAfter) {
    if (state.isAlive() && now.isAfter(heartbeat.plus(DEAD_AFTER))) {
      return new RunStatus(State.DEAD, heartbeat, heartbeat, progress, sites, notes, reason);
    }
    // By the server's own clock, so that a killed server does not look stalled first
    return state == State.TRAINING
            && Duration.between(progress, heartbeat).compareTo(stalledAfter) > 0
        ? new RunStatus(State.STALLED, progress, heartbeat, progress, sites, notes, reason)
        : this;
  }

  /** The sites that hold the run up. */
  public List<String> awaited() {
    return state == State.WAITING || state == State.STALLED
        ? Stream.concat(sites.absent().stream(), sites.owing().stream()).distinct().toList()
        : List.of();
  }

  /** One line for people, which begins with the state. */
  public String text() {
    String when = " since " + since + ", at step " + sites.step();
    return switch (state) {
      case WAITING -> "Waiting" + when + "." + attendance();
      case TRAINING -> "Training" + when + "." + attendance();
      case STALLED -> "Stalled" + when + ". The server is alive." + attendance();
      case DEAD ->
          "Dead" + when + ". The server was killed, is frozen, or cannot write to its folder.";
      case STOPPED -> "Stopped" + when + ". The same command resumes the run.";
      case FAILED -> "Failed" + when + ": " + Escape.oneLine(reason);
      case COMPLETE -> "Complete" + when + ".";
    };
  }

  private String attendance() {
    return " Sites connected: %s; needed: %s.".formatted(sites.present().size(), sites.needed())
        + list("Not connected", sites.absent())
        + (state == State.STALLED ? list("No proposal yet from", sites.owing()) : "")
        + (sites.present().size() + sites.absent().size() < sites.needed()
            ? " Too few sites are invited."
            : "");
  }

  private String list(String title, List<String> names) {
    return names.isEmpty()
        ? ""
        : names.stream()
            .map(name ->
                Escape.oneLine(
                    notes.containsKey(name) ? name + " (" + notes.get(name) + ")" : name))
            .collect(Collectors.joining(", ", " " + title + ": ", "."));
  }
}
