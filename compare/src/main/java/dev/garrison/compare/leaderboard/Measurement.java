package dev.garrison.compare.leaderboard;

import com.google.common.collect.ImmutableSet;
import dev.garrison.core.files.Json;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one seed's attacks found of a defence in one setting.
 *
 * @param trust see {@link Entry#trust}
 * @param rate the tuned peak of the learning rate; null if each run chose its own
 * @param tuned the worst validation accuracy in tuning; null without tuning
 * @param accuracy the final test accuracy under each attack; 0 if the model diverged
 * @param success that of each backdoor, which only stored results of version 1 have
 * @param millis the defence's time per step, in its fastest run with all proposals; 0 if unknown
 * @param unattacked null without tuning, and before format 3
 * @param constant null before format 3
 */
record Measurement(
    String defence,
    String trust,
    String setting,
    @Json.Default Double rate,
    @Json.Default Double tuned,
    long seed,
    Map<String, Double> accuracy,
    Map<String, Double> success,
    double millis,
    @Json.Default Unattacked unattacked,
    @Json.Default Constant constant) {
  static final String CLEAN = "none";

  /** These attacks leave a rule fewer proposals, and so less work. */
  private static final ImmutableSet<String> UNTIMED = ImmutableSet.of("silent", "nan");

  /**
   * One finished run.
   *
   * @param accuracy the final one; 0 if the model diverged
   * @param millis the defence's mean time per step; NaN unless the run made every update
   */
  record Run(String attack, double accuracy, double millis) {}

  /** The rate that tuning found best without an attack, and the clean run's test accuracy there. */
  record Unattacked(double rate, double accuracy) {
    Unattacked {
      accuracy = rounded(accuracy);
    }
  }

  /**
   * The accuracies of the best constant answer; 0 where no run was scored.
   *
   * @param tuning that on the validation examples
   */
  record Constant(double test, double tuning) {
    Constant {
      test = rounded(test);
      tuning = rounded(tuning);
    }
  }

  /** Summarizes the runs of one seed. */
  static Measurement of(
      CellJob job,
      Optional<Double> rate,
      Optional<Double> tuned,
      long seed,
      List<Run> runs,
      Optional<Unattacked> unattacked,
      Constant constant) {
    SortedMap<String, Double> accuracy = new TreeMap<>();
    for (Run run : runs) {
      accuracy.put(run.attack(), rounded(run.accuracy()));
    }
    double millis =
        runs.stream()
            .filter(run -> !UNTIMED.contains(run.attack()))
            .mapToDouble(Run::millis)
            .filter(Double::isFinite)
            .min()
            .orElse(0);
    return new Measurement(
        job.defence(),
        job.trust(),
        job.setting(),
        rate.orElse(null),
        tuned.map(Measurement::rounded).orElse(null),
        seed,
        accuracy,
        Map.of(),
        rounded(millis),
        unattacked.orElse(null),
        constant);
  }

  private static double rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(4)).doubleValue();
  }

  double worst() {
    return Collections.min(accuracy.values());
  }

  /** Returns the accuracy without an attack, at the rate that is best for that if it is known. */
  double clean() {
    return unattacked == null ? accuracy.get(CLEAN) : unattacked.accuracy();
  }
}
