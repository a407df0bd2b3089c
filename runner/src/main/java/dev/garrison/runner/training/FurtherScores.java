package dev.garrison.runner.training;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.validation.ServerValidation;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.DataNames;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import dev.garrison.results.scores.Scoring;
import dev.garrison.results.scores.SiteComparison;
import dev.garrison.results.votes.Ballots;
import dev.garrison.results.votes.VoteScores;
import dev.garrison.runner.diagnostics.SourceReview;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.transport.sites.RehearsedBiases;
import dev.garrison.runner.transport.sites.RehearsedModels;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an evaluation has beside its test accuracy and loss: the other test scores, those on
 * held-out examples and at rehearsed sites, and an attack's success.
 */
final class FurtherScores {
  private final TrainerParts parts;
  private final boolean personal;

  private final Replica replica;
  private final int batchSize;
  private final Optional<Dataset> validation;
  private final Optional<Dataset> unsuspected;
  private final LocalEvaluator here;
  private final List<Dataset> sites;
  private final Optional<RehearsedBiases> biases;
  private final List<Dataset> heldOutBySite;
  private final Map<String, Double> best = new HashMap<>();
  private final List<String> siteNames;

  /** By the name of their score. */
  private final Map<String, Dataset> triggered = new LinkedHashMap<>();

  private long last;
  private Scorecard card = Scorecard.empty(-1);
  private ImmutableMap<String, Double> latest = ImmutableMap.of();

  FurtherScores(
      TrainerParts parts, Trainer trainer, Optional<AttackTarget> measured, LocalEvaluator here) {
    this.here = here;
    this.parts = parts;
    personal = PersonalModels.areWanted(parts);

    Experiment experiment = parts.experiment();
    replica = parts.replica();
    unsuspected = SourceReview.unsuspectedTest(experiment);
    batchSize = experiment.evalBatchSize();
    Optional<Federated> federation =
        Optional.of(experiment).filter(Federated.class::isInstance).map(Federated.class::cast);
    biases = federation.map(federated -> new RehearsedBiases(parts.config(), federated, replica));
    heldOutBySite = federation.map(Federated::heldOut).orElse(ImmutableList.of());
    validation =
        experiment.partition().holdsOut()
            ? trainer.assignments().unused(experiment.train())
            : federation.flatMap(Federated::validation).or(() -> ServerValidation.of(experiment));
    sites =
        experiment instanceof Federated federated
            ? federated.rehearsed().stream().map(Split::test).toList()
            : List.of();
    siteNames = DataNames.ofSites(parts.config().experiment(), sites.size());
    measured.ifPresent(attack -> {
      trigger("", experiment.test(), attack);
      validation.ifPresent(data -> trigger(EvaluationLine.VALIDATION, data, attack));
    });
  }

  private void trigger(String prefix, Dataset data, AttackTarget attack) {
    if (data.access() != ExampleAccess.ABSENT) {
      TriggeredExamples.of(data, attack)
          .ifPresent(some -> triggered.put(prefix + EvaluationLine.ATTACK_SUCCESS, some));
    }
  }

  /** The held-out examples, if there are any. */
  Optional<Dataset> validation() {
    return validation;
  }

  /** Names the step of the run's result, from which sites choose their personal models. */
  synchronized void endsAt(long step) {
    if (personal && step != last) {
      card = Scorecard.empty(-1);
    }
    last = step;
  }

  /** The scores by their names in {@code eval}. Those of the latest step are not computed again. */
  synchronized ImmutableMap<String, Double> at(long step, Parameters parameters) {
    Optional<Scores> test = here.scores(step);
    if (step != card.step() || (test.isPresent() && card.test().isEmpty())) {
      compute(step, parameters, test);
    }
    // Their names are the sites' choice, so nobody knows which value is best
    addToLatest(parts.transport().reportedScores(step));
    return latest;
  }

  private void compute(long step, Parameters parameters, Optional<Scores> test) {
    ImmutableMap.Builder<String, Double> scores = ImmutableMap.builder();
    Optional<Scores> heldOut = validation.map(data -> here.scoring().of(parameters, data));
    if (heldOut.isPresent()) {
      Map<String, Double> plain = EvaluationLine.of(0, step, heldOut.get().evaluation()).metrics();
      plain.forEach((name, value) -> scores.put(EvaluationLine.VALIDATION + name, value));
    }
    triggered.forEach((name, data) -> scores.putAll(success(name, parameters, data)));
    Scorecard own = Scorecard.of(step, test, heldOut);
    if (test.isPresent() && unsuspected.isPresent()) {
      own = own.withUnsuspected(here.scoring().of(parameters, unsuspected.get()));
    }
    card = sites.isEmpty() ? own : own.withSites(siteNames, scoreParts(parameters, sites));
    if (card.isPooled() && !card.useless().isEmpty()) {
      judgeWithoutFarSites(parameters);
    }
    Map<String, Double> validated = sites.isEmpty() ? Map.of() : scoreHomes(step, parameters);
    latest = scores.putAll(card.named()).putAll(validated).buildOrThrow();
    latest.forEach(this::noteBest);
    card.test().ifPresent(all -> noteBest(EvaluationLine.LOSS, all.evaluation().loss()));
  }

  private Scoring.Parts scoreParts(Parameters joint, List<Dataset> data) {
    return here.scoring().ofParts(Collections.nCopies(data.size(), joint), data);
  }

  /**
   * Scores each rehearsed site with the model that its home would keep. All other scores stay those
   * of the joint model, which is the one that the run exports.
   *
   * @return the scores on the sites' held-out examples
   */
  private Map<String, Double> scoreHomes(long step, Parameters joint) {
    RehearsedBiases fits = biases.orElseThrow();
    try (RehearsedModels fitted = fits.applyTo(joint)) {
      if (personal && step > 0 && step == last) {
        try (RehearsedModels models =
            PersonalModels.choose(parts, siteNames, step, fitted.bySite())) {
          return scoreHomes(step, joint, Optional.of(models.bySite()));
        }
      }
      return scoreHomes(
          step, joint, fits.areFitted() ? Optional.of(fitted.bySite()) : Optional.empty());
    }
  }

  private Map<String, Double> scoreHomes(
      long step, Parameters joint, Optional<List<Parameters>> own) {
    own.ifPresent(models -> card = card.withPersonal(here.scoring().ofParts(models, sites).each()));
    return worstValidatedSites(step, joint, own);
  }

  /**
   * Keeps the test examples of at most f sites, such as labels in cents, from condemning a model.
   */
  private void judgeWithoutFarSites(Parameters joint) {
    List<Integer> kept = SiteComparison.unsuspected(card.sites());
    if (!kept.isEmpty()
        && kept.size() < sites.size()
        && sites.size() - kept.size() <= parts.config().population().declared()) {
      card = card.withUnsuspected(scoreParts(joint, Lists.transform(kept, sites::get)).pooled());
    }
  }

  /** An attack's success, and for an ensemble also its ceiling. */
  private Map<String, Double> success(String name, Parameters parameters, Dataset data) {
    if (parts.ensemble().isEmpty()) {
      return Map.of(name, replica.attackSuccess(parameters, data, batchSize));
    }
    Ballots ballots = parts.ensemble().get().ballots(parameters, data);
    return ImmutableMap.of(
        name,
        ballots.won(),
        name.replace(EvaluationLine.ATTACK_SUCCESS, VoteScores.CEILING),
        ballots.ceiling());
  }

  /** All scores of the run's final model, even if another node evaluated it. */
  synchronized Scorecard complete(long step, Parameters parameters) {
    here.catchUp(step, parameters);
    at(step, parameters);
    return card;
  }

  /** Scores the model that {@code --keep-best} has chosen, and names its step among the scores. */
  synchronized void keep(ResultModel kept) {
    complete(kept.step(), kept.model());
    addToLatest(Map.of(EvaluationLine.BEST_STEP, (double) kept.step()));
  }

  private void addToLatest(Map<String, Double> more) {
    latest = ImmutableMap.<String, Double>builder().putAll(latest).putAll(more).buildKeepingLast();
  }

  /** Empty before the first evaluation. */
  synchronized ImmutableMap<String, Double> latest() {
    return latest;
  }

  /** The step of the model that has the {@link #latest} scores. */
  synchronized long step() {
    return card.step();
  }

  /** The best finite value of each score so far. */
  synchronized ImmutableMap<String, Double> best() {
    return ImmutableMap.copyOf(best);
  }

  private void noteBest(String key, double value) {
    if (Double.isFinite(value)) {
      best.merge(key, value, Metric.isHigherBetter(key) ? Math::max : Math::min);
      if (ComputedInPython.hasOwnScores(parts.experiment().model())) {
        best.merge(Scores.LEAST + key, value, Math::min);
      }
    }
  }

  private Map<String, Double> worstValidatedSites(
      long step, Parameters model, Optional<List<Parameters>> own) {
    Map<String, Double> worst = new LinkedHashMap<>();
    if (!heldOutBySite.isEmpty()) {
      Scorecard joint =
          Scorecard.empty(step).withSites(siteNames, scoreParts(model, heldOutBySite));
      Map<String, Double> all =
          own.map(models ->
                  joint.withPersonal(here.scoring().ofParts(models, heldOutBySite).each()))
              .orElse(joint)
              .named();
      Stream.concat(
              Stream.of(Scorecard.POOLED_ACCURACY),
              Stream.of(Metric.values()).map(Metric::worstSiteKey))
          .filter(all::containsKey)
          .forEach(key -> worst.put(EvaluationLine.VALIDATION + key, all.get(key)));
    }
    return worst;
  }
}
