package dev.garrison.sites.server;

import com.google.common.base.Ticker;
import dev.garrison.cluster.WithheldLoss;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.SiteLoss;
import dev.garrison.sites.federation.SiteScores;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The evaluations that the sites have been asked for. One thread requests, and one awaits. */
final class SiteEvaluations {

  private final SitePool.Patience patience;
  private final SiteRegistry registry;
  private final SiteLog log;
  private final Ticker clock;
  private final Map<Long, ScoreCollector> requested = new ConcurrentHashMap<>();
  private final ScoreDelays testDelays;
  private final ScoreDelays validationDelays;

  SiteEvaluations(SitePool.Patience patience, SiteRegistry registry, SiteLog log, RemotePool pool) {
    this.clock = pool.clock();
    testDelays = new ScoreDelays(pool::suspend);
    validationDelays = new ScoreDelays(pool::suspend);
    this.patience = patience;
    this.registry = registry;
    this.log = log;
  }

  void request(long step, Parameters model) {
    ScoreCollector collector = new ScoreCollector(step, model, false, testDelays);
    collector.ask(registry.joined());
    Optional.ofNullable(requested.put(step, collector)).ifPresent(ScoreCollector::close);
  }

  List<SiteScores> await(long step, Parameters model, long modelBytes) {
    try (ScoreCollector collector =
        Optional.ofNullable(requested.remove(step))
            .orElseGet(() -> new ScoreCollector(step, model, false, testDelays))) {
      collector.ask(registry.joined());
      return List.copyOf(
          collector.await(new AnswerLimit(patience), modelBytes, log, clock).values());
    }
  }

  /** Asks for validation losses and waits for them, beside any evaluation that is awaited. */
  List<SiteLoss> validate(long step, Parameters model, long modelBytes) {
    try (ScoreCollector collector = new ScoreCollector(step, model, true, validationDelays)) {
      collector.ask(
          registry.joined().stream().filter(site -> site.negotiation.validates()).toList());
      List<SiteLoss> losses = new ArrayList<>();
      collector
          .await(new AnswerLimit(patience), modelBytes, log, clock)
          .forEach((site, scores) ->
              losses.add(new SiteLoss(site.member.number(), site, scores.evaluation().loss())));
      losses.removeIf(claim -> WithheldLoss.is(claim.loss()));
      return losses;
    }
  }

  /** Abandons those that nobody has awaited. */
  void close() {
    requested.values().forEach(ScoreCollector::close);
    requested.clear();
  }
}
