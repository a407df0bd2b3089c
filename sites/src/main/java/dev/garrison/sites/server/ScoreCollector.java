package dev.garrison.sites.server;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.Waiting;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.Member;
import dev.garrison.sites.federation.SiteScores;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks the sites for their scores of one model, and waits for them. One thread at a time. */
final class ScoreCollector implements AutoCloseable {
  private final long step;
  private final boolean validation;
  private final Parameters model;
  private final ScoreDelays delays;
  private final Map<SiteSession, ScoreRequests.Request> requests = new LinkedHashMap<>();
  private int connected;

  ScoreCollector(long step, Parameters model, boolean validation, ScoreDelays delays) {
    this.delays = delays;
    this.validation = validation;
    this.step = step;
    this.model = model.retain();
  }

  /** Asks those of the connected sites that report scores, unless they were asked before. */
  void ask(List<SiteSession> sites) {
    connected = sites.size();
    for (SiteSession site : sites) {
      // A model from before a change of the task does not fit a site that has joined since
      boolean fits =
          site.negotiation.task().getStateSize()
              <= model.state().map(Parameters::dimension).orElse(0);
      if (fits
          && (validation ? site.negotiation.validates() : site.reportsScores)
          && !requests.containsKey(site)) {
        ScoreRequests.Request request = site.call.scores().add(step, model, validation);
        requests.put(site, request);
        delays.watch(site, request.answer());
      }
    }
  }

  /**
   * The scores that come in time, one for each member. Does not wait for a site that is overdue, or
   * whose member has overrun a limit.
   */
  Map<SiteSession, SiteScores> await(
      AnswerLimit limit, long modelBytes, SiteLog log, Ticker clock) {
    long start = clock.read();
    String work = (validation ? "validate step " : "score step ") + step;
    Waiting waiting = new Waiting(Optional.empty());
    Map<SiteSession, TransferAllowance> open = new LinkedHashMap<>();
    requests.keySet().stream()
        .filter(site -> !site.call.scores().isOverdue() && !delays.hasOverrun(site.member))
        .forEach(site -> open.put(site, new TransferAllowance(modelBytes, site.call.moved())));
    while (!open.isEmpty()) {
      AnswerLimit.pause(open.keySet().stream().map(site -> requests.get(site).answer()));
      long elapsed = clock.read() - start;
      for (SiteSession site : List.copyOf(open.keySet())) {
        if (requests.get(site).answer().isDone()) {
          open.remove(site);
          if (site.call.isClosed()) {
            delays.charge(site.member, elapsed);
          }
        }
      }
      if (2 * open.size() <= connected) {
        limit.halfDone(
            elapsed,
            scores().size() >= open.size() ? AnswerLimit.LIKE_OTHERS : AnswerLimit.UNLIKE_OTHERS);
      }
      for (SiteSession site : List.copyOf(open.keySet())) {
        long earlier = delays.of(site.member);
        long unexplained = open.get(site).unexplained(elapsed, site.call.moved());
        if (limit.isOver(elapsed, earlier + unexplained)) {
          open.remove(site);
          delays.overran(site.member, limit.nanos());
          String late = limit.exceeded(work, earlier + elapsed);
          log.warn(site.member, late);
          site.tell("this site " + late);
        }
      }
      if (!open.isEmpty()) {
        waiting.look(() -> "waiting for %s to %s".formatted(names(open.keySet()), work));
      }
    }
    return scores();
  }

  private static String names(Set<SiteSession> sites) {
    return PeerText.clean(
        sites.stream().map(site -> site.member.name()).collect(Collectors.joining(", ")));
  }

  private Map<SiteSession, SiteScores> scores() {
    Map<Member, Map.Entry<SiteSession, SiteScores>> byMember = new LinkedHashMap<>();
    requests.forEach((site, request) ->
        request
            .answer()
            .getNow(Optional.empty())
            .ifPresent(scores -> byMember.put(site.member, Map.entry(site, scores))));
    return ImmutableMap.copyOf(byMember.values());
  }

  @Override
  public void close() {
    requests.forEach((site, request) -> site.call.scores().abandon(request));
    model.close();
  }
}
