package dev.garrison.sites.server;

import com.google.common.collect.Maps;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.Member;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Sends the result of a run to its sites, and waits until they confirm it. A site whose connection
 * breaks meanwhile gets it again. One thread.
 */
final class FinalDelivery {
  private static final Logger LOG = LogManager.getLogger();

  /** Sites dial again after at most 10 s. */
  private static final Duration RETURN_WITHIN = Duration.ofSeconds(15);

  private final long step;
  private final Parameters model;
  private final long modelBytes;
  private final Map<Member, Recipient> open = new LinkedHashMap<>();
  private final Map<Member, String> outcomes = new LinkedHashMap<>();

  /** Takes a model that stays open during {@link #run}. */
  FinalDelivery(long step, Parameters model, long modelBytes) {
    this.step = step;
    this.model = model;
    this.modelBytes = modelBytes;
  }

  /** Returns what went wrong for each member, or an empty text if it has the model. */
  Map<Member, String> run(SiteRegistry registry, AnswerLimit limit) {
    long start = System.nanoTime();
    Waiting waiting = new Waiting(Optional.empty());
    do {
      registry.refresh();
      registry.joined().forEach(this::include);
      AnswerLimit.pause(open.values().stream().map(Recipient::answer));
      long elapsed = System.nanoTime() - start;
      open.forEach((member, recipient) ->
          recipient.outcome(elapsed, limit).ifPresent(text -> outcomes.put(member, text)));
      open.keySet().removeAll(outcomes.keySet());
      if (open.size() <= outcomes.size()) {
        // The others may be in the middle of a round
        limit.halfDone(elapsed, AnswerLimit.UNLIKE_OTHERS);
      }
      if (!open.isEmpty()) {
        waiting.look(this::awaited);
      }
    } while (!open.isEmpty());
    return outcomes;
  }

  private String awaited() {
    return "waiting for %s to confirm the final model"
        .formatted(
            PeerText.clean(
                open.keySet().stream().map(Member::name).collect(Collectors.joining(", "))));
  }

  private void include(SiteSession site) {
    if (!outcomes.containsKey(site.member)) {
      open.computeIfAbsent(site.member, member -> new Recipient()).sendTo(site);
    }
  }

  /** A member, with one allowance for all its connections. */
  private final class Recipient {
    private final TransferAllowance allowance = new TransferAllowance(modelBytes, 0);
    private SiteSession site;

    private long movedOffset;
    private long lastConnected;

    void sendTo(SiteSession next) {
      if (next.equals(site)) {
        return;
      }
      movedOffset += (site == null ? 0 : site.call.moved()) - next.call.moved();
      site = next;
      site.call.sendFinal(step, model);
    }

    CompletableFuture<?> answer() {
      return site.call.receipt();
    }

    Optional<String> outcome(long elapsed, AnswerLimit limit) {
      if (site.call.receipt().isDone()) {
        String problem = site.call.receipt().join();
        return Optional.of(problem.isEmpty() ? "" : "could not keep the final model: " + problem);
      } else if (!site.call.isClosed()) {
        lastConnected = elapsed;
      } else if (!site.call.mayReturn() || elapsed - lastConnected > RETURN_WITHIN.toNanos()) {
        return Optional.of("left before it confirmed the final model");
      }
      return limit.isOver(elapsed, allowance.unexplained(elapsed, movedOffset + site.call.moved()))
          ? Optional.of(limit.exceeded("confirm the final model", elapsed))
          : Optional.empty();
    }
  }

  /** Says which sites are left without the model, given the result of {@link #run}. */
  static void report(Map<Member, String> deliveries, Seats seats) {
    Maps.filterValues(deliveries, problem -> !problem.isEmpty())
        .forEach((member, problem) -> {
          LOG.warn("site {}: {}", member.name(), problem);
          seats.note(member, problem);
        });
    Set<String> absent = new TreeSet<>(seats.absent());
    deliveries.keySet().forEach(member -> absent.remove(member.name()));
    if (!absent.isEmpty()) {
      LOG.info(
          "absent sites do not get the final model: {}; --deliver-to sends it later",
          PeerText.clean(String.join(", ", absent)));
    }
  }
}
