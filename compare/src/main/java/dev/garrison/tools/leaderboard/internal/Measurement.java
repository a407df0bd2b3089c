package dev.garrison.tools.leaderboard.internal;

import com.google.common.collect.ImmutableSet;
import dev.garrison.tools.redteam.RedTeamResult;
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
 * @param tuned the worst validation accuracy in tuning; null in version 1, or without tuning
 * @param accuracy the final test accuracy under each attack; 0 if the model diverged
 * @param success that of each backdoor
 * @param millis the defence's time per step, in its fastest run with all proposals; 0 if unknown
 */
record Measurement(
    String defence,
    String trust,
    String setting,
    Double rate,
    Double tuned,
    long seed,
    Map<String, Double> accuracy,
    Map<String, Double> success,
    double millis) {
  static final String CLEAN = "none";

  /** These attacks leave a rule fewer proposals, and so less work. */
  private static final ImmutableSet<String> UNTIMED = ImmutableSet.of("silent", "nan");

  /** Summarizes the runs of one seed in version 1. */
  static Measurement of(Entry entry, String setting, double rate, List<RedTeamResult> runs) {
    return of(entry.name(), entry.trust(), setting, rate, null, runs);
  }

  /** Summarizes the runs of one seed in version 2. */
  static Measurement of(
      CellJob job, Optional<Double> rate, Optional<Double> tuned, List<RedTeamResult> runs) {
    Double roundedTuned = tuned.map(Measurement::rounded).orElse(null);
    return of(job.defence(), job.trust(), job.setting(), rate.orElse(null), roundedTuned, runs);
  }

  private static Measurement of(
      String defence,
      String trust,
      String setting,
      Double rate,
      Double tuned,
      List<RedTeamResult> runs) {
    SortedMap<String, Double> accuracy = new TreeMap<>();
    SortedMap<String, Double> success = new TreeMap<>();
    for (RedTeamResult run : runs) {
      accuracy.put(run.attack(), rounded(run.accuracy()));
      if (!Double.isNaN(run.success())) {
        success.put(run.attack(), rounded(run.success()));
      }
    }
    double millis =
        runs.stream()
            .filter(run -> !UNTIMED.contains(run.attack()))
            .mapToDouble(RedTeamResult::defenceMillis)
            .filter(Double::isFinite)
            .min()
            .orElse(0);
    long seed = runs.get(0).seed();
    return new Measurement(
        defence, trust, setting, rate, tuned, seed, accuracy, success, rounded(millis));
  }

  private static double rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(4)).doubleValue();
  }

  double worst() {
    return Collections.min(accuracy.values());
  }

  double clean() {
    return accuracy.get(CLEAN);
  }

  /** Returns the greatest success of a backdoor; NaN if none could be measured. */
  double backdoor() {
    return success.isEmpty() ? Double.NaN : Collections.max(success.values());
  }
}
