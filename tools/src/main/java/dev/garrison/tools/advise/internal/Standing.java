package dev.garrison.tools.advise.internal;

import com.google.common.collect.ListMultimap;
import com.google.common.math.Stats;
import java.util.Comparator;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/**
 * The results of one defence so far. A mean is over the seeds, and NaN if there is no run.
 *
 * @param scores with at least one run under attack
 */
record Standing(Candidate defence, ListMultimap<String, Heat.Score> scores) {
  /** The attack with the least mean accuracy. */
  String worstAttack() {
    return scores.keySet().stream()
        .filter(attack -> !attack.equals(Heat.NONE))
        .min(Comparator.comparingDouble(this::accuracy))
        .orElseThrow();
  }

  double worst() {
    return accuracy(worstAttack());
  }

  double accuracy(String attack) {
    return mean(scores.get(attack).stream().mapToDouble(Heat.Score::accuracy));
  }

  /** The sample standard deviation under the worst attack. */
  double spread() {
    Stats accuracies =
        Stats.of(scores.get(worstAttack()).stream().mapToDouble(Heat.Score::accuracy));
    return accuracies.count() > 1 ? accuracies.sampleStandardDeviation() : Double.NaN;
  }

  /** Of the backdoor, which is the only attack that has one. */
  double success() {
    return mean(
        scores.entries().stream()
            .filter(run -> !run.getKey().equals(Heat.NONE))
            .mapToDouble(run -> run.getValue().success()));
  }

  /** The backdoor's success on the models that were not attacked. */
  double baseline() {
    return mean(scores.get(Heat.NONE).stream().mapToDouble(Heat.Score::success));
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
