package dev.garrison.sites.member;

import com.google.common.collect.Streams;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.sites.member.LogSummary.Event;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Tells a member which run the model in a home is of, and whether the home joined a later one. */
public final class ModelOrigin {

  static final String REMEDY = "ask the operator to send it with --deliver-to, and join again";

  private ModelOrigin() {}

  /** As {@link #tell(Path)}, if the folder is one of a home's current exports. */
  public static void tellIfInHome(Path export) {
    Path dir = export.toAbsolutePath().normalize();
    if (ProbabilityNote.JOINT.isIn(dir) && dir.getParent() != null) {
      // The server's model lies within the fitted one
      dir = dir.getParent();
    }
    Path home = dir.getParent();
    if (home != null && HomeModels.isCurrent(dir) && HomeFiles.isHome(home)) {
      tell(home);
    }
  }

  /** Logs both. A log that is gone or unreadable must not keep a member from its model. */
  public static void tell(Path home) {
    try {
      tell(LogSummary.readFile(home.resolve(SiteLog.FILE)).events());
    } catch (IOException | UncheckedIOException | UserException e) {
      log()
          .info(
              "the model's run is unknown, since the home's log cannot be read: {}", Reason.of(e));
    }
  }

  private static void tell(List<Event> events) {
    Optional<Event> saved =
        Streams.findLast(events.stream().filter(event -> event.kind().equals("model")));
    if (saved.isEmpty()) {
      log().info("the model's run is unknown, since the home's log does not mention the model");
      return;
    }
    Event model = saved.get();
    log().info("the home's model is of {}, saved at {}", name(model), time(model));
    laterRun(events, model)
        .ifPresent(later ->
            log()
                .warn(
                    "this model may be outdated: the home joined {} at {}, and does not hold its final model; once that run is complete, {}",
                    name(later),
                    time(later),
                    REMEDY));
  }

  /** The last task since the model was saved, or else a run that began after the model's. */
  private static Optional<Event> laterRun(List<Event> events, Event model) {
    Map<String, Event> runs = new LinkedHashMap<>();
    accepted(events).forEach(event -> runs.putIfAbsent(event.run(), event));
    return Streams.findLast(accepted(events.subList(events.lastIndexOf(model), events.size())))
        .or(() ->
            Streams.findLast(runs.values().stream())
                .filter(newest -> !model.run().isEmpty() && !newest.run().equals(model.run())));
  }

  private static Stream<Event> accepted(List<Event> events) {
    return events.stream().filter(event -> event.kind().equals("accepted"));
  }

  private static String name(Event event) {
    return event.run().isEmpty() ? "an unnamed run" : "run " + PeerText.clean(event.run());
  }

  private static Instant time(Event event) {
    return event.time().truncatedTo(ChronoUnit.SECONDS);
  }

  /** No constant, so that a prediction can start Log4j later, while TensorFlow loads. */
  private static Logger log() {
    return LogManager.getLogger(ModelOrigin.class);
  }
}
