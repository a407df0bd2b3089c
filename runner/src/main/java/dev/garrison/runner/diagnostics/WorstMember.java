package dev.garrison.runner.diagnostics;

import com.google.common.collect.Maps;
import dev.garrison.results.scores.Metric;
import dev.garrison.runner.diagnostics.MemberTally.Worst;
import dev.garrison.runner.outcome.Members;
import dev.garrison.sites.federation.SiteScores;
import dev.garrison.sites.federation.SiteStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the member that a model serves worst, by the members' own claims. */
public final class WorstMember {
  private WorstMember() {}

  /** Returns the site with the least accuracy of a step's model, or else the greatest loss. */
  public static Optional<Worst> ofSites(List<SiteStatus> sites, long step) {
    Map<String, Double> accuracies = new LinkedHashMap<>();
    Map<String, Double> losses = new LinkedHashMap<>();
    for (SiteStatus site : sites) {
      Optional<SiteScores> scores = site.scores().filter(claim -> claim.step() == step);
      if (scores.isPresent()) {
        scores.get().evaluation().accuracy().ifPresent(value -> accuracies.put(site.name(), value));
        losses.put(site.name(), scores.get().evaluation().loss());
      }
    }
    losses.values().removeIf(loss -> !Double.isFinite(loss));
    Optional<Map.Entry<String, Double>> leastAccuracy =
        accuracies.entrySet().stream().min(Map.Entry.comparingByValue());
    Optional<Map.Entry<String, Double>> greatestLoss = greatest(losses);
    Map<String, Double> worstScores = new LinkedHashMap<>();
    leastAccuracy.ifPresent(
        site -> worstScores.put(Metric.ACCURACY.worstSiteKey(), site.getValue()));
    greatestLoss.ifPresent(site -> worstScores.put(Metric.LOSS.worstSiteKey(), site.getValue()));
    boolean byAccuracy = leastAccuracy.isPresent();
    return (byAccuracy ? leastAccuracy : greatestLoss)
        .map(site ->
            new Worst(
                site.getKey(),
                "of the %s that scored it, the worst site is %s, which reports %s of %s"
                    .formatted(
                        (byAccuracy ? accuracies : losses).size(),
                        site.getKey(),
                        byAccuracy ? "an accuracy" : "a loss",
                        Metric.LOSS.format(site.getValue())),
                worstScores));
  }

  /** Returns the worker with the greatest mean loss on its latest batches. */
  public static Optional<Worst> ofWorkers(Map<Integer, Double> losses) {
    return greatest(Maps.filterValues(losses, Double::isFinite))
        .map(worker ->
            new Worst(
                worker.getKey().toString(),
                "the worst worker is %s, which reports a loss of %s on its latest batches"
                    .formatted(worker.getKey(), Metric.LOSS.format(worker.getValue())),
                Map.of(Members.WORST_TRAINING_LOSS, worker.getValue())));
  }

  private static <K> Optional<Map.Entry<K, Double>> greatest(Map<K, Double> values) {
    return values.entrySet().stream().max(Map.Entry.comparingByValue());
  }
}
