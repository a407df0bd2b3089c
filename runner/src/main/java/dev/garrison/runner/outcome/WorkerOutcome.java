package dev.garrison.runner.outcome;

import com.google.common.base.CaseFormat;
import com.google.common.collect.ImmutableMap;
import dev.garrison.experiments.Evaluation;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.suspects.Concern;
import dev.garrison.results.suspects.Participant;
import dev.garrison.results.suspects.Suspects;
import dev.garrison.sites.federation.SiteScores;
import dev.garrison.sites.federation.SiteStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/** What a run observed of one worker, or of one site while it held its seat. Immutable. */
public final class WorkerOutcome {
  private final String name;
  private final Optional<Participant> seated;
  private final Suspects suspects;
  private final ImmutableMap<String, Double> scores;

  private WorkerOutcome(
      String name,
      Optional<Participant> seated,
      Suspects suspects,
      Optional<Evaluation> evaluation,
      Map<String, Double> named) {
    this.name = name;
    this.seated = seated;
    this.suspects = suspects;
    Map<String, Double> all = new LinkedHashMap<>();
    evaluation.ifPresent(some -> all.putAll(EvaluationLine.of(0, 0, some).metrics()));
    named.forEach(all::putIfAbsent);
    this.scores = ImmutableMap.copyOf(all);
  }

  static List<WorkerOutcome> all(Suspects suspects, List<Scorecard.Site> rehearsed) {
    List<SiteStatus> statuses = suspects.roster().statuses();
    Map<String, Map<String, Double>> reported = new HashMap<>();
    statuses.forEach(site ->
        reported.put(
            site.member(),
            site.scores().<Map<String, Double>>map(SiteScores::metrics).orElse(Map.of())));
    List<WorkerOutcome> all = new ArrayList<>();
    for (Participant one : suspects.roster().participants()) {
      int id = one.counts().id();
      Map<String, Double> named =
          id < rehearsed.size()
              ? rehearsed.get(id).scores().named()
              : one.tenure().map(held -> reported.get(held.member())).orElse(Map.of());
      all.add(new WorkerOutcome(one.name(), Optional.of(one), suspects, one.scores(), named));
    }
    for (SiteStatus site : statuses) {
      if (site.evaluatesOnly()) {
        all.add(
            new WorkerOutcome(
                site.name(),
                Optional.empty(),
                suspects,
                site.scores().map(SiteScores::evaluation),
                reported.get(site.member())));
      }
    }
    return List.copyOf(all);
  }

  /** A site's name, or a worker's number. */
  public String name() {
    return name;
  }

  /** Its number or seat; empty for a site that only evaluates. */
  public OptionalInt id() {
    return seated.stream().mapToInt(one -> one.counts().id()).findFirst();
  }

  /** Whether it is a site that has lost its seat. */
  public boolean isRevoked() {
    return seated.filter(Participant::isRevoked).isPresent();
  }

  /** Whether enough of its proposals were compared with others to judge direction and influence. */
  public boolean wasCompared() {
    return seated.filter(suspects::wasCompared).isPresent();
  }

  /**
   * The gravest finding: {@code opposed-or-oversized}, {@code defective}, {@code unusual} or {@code
   * absent}.
   */
  public Optional<String> finding() {
    return seated
        .flatMap(suspects::concern)
        .map(concern -> CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_HYPHEN, concern.name()));
  }

  boolean isSuspect() {
    return seated.flatMap(suspects::concern).filter(Concern::isSuspicious).isPresent();
  }

  /** Whether it has a finding that unlike data or a bad connection hardly ever cause. */
  public boolean isFaulty() {
    return seated.flatMap(suspects::concern).filter(Concern::isFault).isPresent();
  }

  /** The figures behind its findings; empty if it has none. */
  public String evidence() {
    return seated.map(suspects::evidence).orElse("");
  }

  /** Its mean weight in the aggregate, where 1 is that under the average; empty if unknown. */
  public OptionalDouble influence() {
    return seated.flatMap(one -> one.stats().stream().reduce(ProposalStats::plus)).stream()
        .mapToDouble(ProposalStats::influence)
        .filter(Double::isFinite)
        .findFirst();
  }

  /**
   * The model's latest scores on a site's own test examples. Those of a real site are its claims.
   */
  public Map<String, Double> scores() {
    return scores;
  }

  @Override
  public String toString() {
    return name + finding().map(found -> ": " + found).orElse("");
  }
}
