package dev.garrison.compare.advise;

import com.google.common.collect.ListMultimap;
import com.google.common.math.Stats;
import dev.garrison.compare.assessment.Assessment;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.assessment.IdleSeeds;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The results of one defence so far. A mean is over the seeds, and NaN if there is no run.
 *
 * @param scores with at least one run under attack
 */
record Standing(Candidate defence, Criterion metric, ListMultimap<String, Heat.Score> scores) {
  /** Returns the attacks under which a run skipped most steps. */
  List<String> halting() {
    return attacks()
        .filter(attack -> scores.get(attack).stream().anyMatch(Heat.Score::halted))
        .toList();
  }

  private Stream<String> attacks() {
    return scores.keySet().stream().filter(attack -> !attack.equals(Heat.NONE));
  }

  /** Returns the attacks that left a trained model, or all of them if none did. */
  private Stream<String> scoredAttacks() {
    List<String> trained =
        attacks()
            .filter(attack -> !scores.get(attack).stream().allMatch(Heat.Score::halted))
            .toList();
    return trained.isEmpty() ? attacks() : trained.stream();
  }

  /** Returns an attack's runs that trained and met an attacker, or all of them if none did. */
  private List<Heat.Score> scoredRuns(String attack) {
    List<Heat.Score> trained = scores.get(attack).stream().filter(run -> !run.halted()).toList();
    return IdleSeeds.counted(trained.isEmpty() ? scores.get(attack) : trained, Heat.Score::isIdle);
  }

  /** The attack with the worst mean score, apart from those that only halt training. */
  String worstAttack() {
    return scoredAttacks()
        .min(Comparator.comparingDouble(attack -> metric.sign() * value(attack)))
        .orElseThrow();
  }

  double worst() {
    return value(worstAttack());
  }

  double value(String attack) {
    return models(attack).value(metric);
  }

  Assessments models(String attack) {
    return new Assessments(scoredRuns(attack).stream().map(Heat.Score::model).toList());
  }

  /** The worst class or site under any attack. */
  Assessments.Part attacked(Function<Assessments, Assessments.Part> part, Criterion by) {
    return scoredAttacks()
        .map(this::models)
        .map(models ->
            models.models().stream().allMatch(Assessment.DIVERGED::equals)
                ? new Assessments.Part("all", by.worst())
                : part.apply(models))
        .min(Comparator.comparingDouble(one -> by.sign() * one.value()))
        .orElseThrow();
  }

  /**
   * Whether its models are useless even without an attack, and no better than a constant answer.
   */
  boolean learnsNothing() {
    Assessments clean = models(Heat.NONE);
    return clean.models().stream()
            .allMatch(model -> model.equals(Assessment.DIVERGED) || !model.useless().isEmpty())
        && !(metric.shortfall(clean.value(metric), clean.constant(metric)) < 0);
  }

  /** The sample standard deviation under the worst attack. */
  double spread() {
    Stats values =
        Stats.of(
            scoredRuns(worstAttack()).stream()
                .mapToDouble(run -> run.model().value(metric))
                .filter(value -> !Double.isNaN(value)));
    return values.count() > 1 ? values.sampleStandardDeviation() : Double.NaN;
  }

  private Optional<String> worstBackdoor() {
    return scores.keySet().stream()
        .filter(attack -> !attack.equals(Heat.NONE) && Double.isFinite(success(attack)))
        .max(Comparator.comparingDouble(this::success));
  }

  private double success(String attack) {
    return mean(
        scores.get(attack).stream().filter(run -> !run.isIdle()).mapToDouble(Heat.Score::success));
  }

  /** Of the most successful backdoor. */
  double success() {
    return worstBackdoor().map(this::success).orElse(Double.NaN);
  }

  /** That backdoor's success on the models that were not attacked. */
  double baseline() {
    return worstBackdoor()
        .map(attack ->
            mean(
                scores.get(Heat.NONE).stream()
                    .mapToDouble(clean -> clean.probed().baseline(attack))))
        .orElse(Double.NaN);
  }

  /** Of the fastest run: others may have paid for compilation. */
  double defenceMillis() {
    return scores.values().stream()
        .mapToDouble(Heat.Score::defenceMillis)
        .filter(Double::isFinite)
        .min()
        .orElse(Double.NaN);
  }

  boolean passes(OptionalDouble maxSuccess) {
    return maxSuccess.isEmpty() || success() <= maxSuccess.getAsDouble();
  }

  private static double mean(DoubleStream values) {
    return values.filter(Double::isFinite).average().orElse(Double.NaN);
  }
}
