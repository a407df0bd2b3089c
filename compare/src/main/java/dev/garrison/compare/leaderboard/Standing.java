package dev.garrison.compare.leaderboard;

import static java.util.stream.Collectors.averagingDouble;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.math.Stats;
import com.google.common.primitives.Doubles;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * A row of the leaderboard.
 *
 * @param measurements those of one defence, with the same seeds in every setting
 * @param isOwn whether it is the user's, which may have the name of a bundled one
 */
record Standing(List<Measurement> measurements, boolean isOwn) {
  static final Comparator<Standing> BEST_FIRST =
      Comparator.comparingDouble(Standing::worst).reversed();

  /** Returns a row for each defence, the best first. */
  static List<Standing> rank(List<Measurement> all) {
    return all.stream()
        .collect(groupingBy(Measurement::defence, LinkedHashMap::new, toList()))
        .values()
        .stream()
        .map(measurements -> new Standing(measurements, false))
        .sorted(BEST_FIRST)
        .toList();
  }

  String defence() {
    return measurements.get(0).defence();
  }

  /** See {@link Entry#trust}. */
  String trust() {
    return measurements.get(0).trust();
  }

  List<String> settings() {
    return measurements.stream().map(Measurement::setting).distinct().toList();
  }

  /** Returns the same row with only one setting. */
  Standing in(String setting) {
    return new Standing(
        measurements.stream().filter(measured -> measured.setting().equals(setting)).toList(),
        isOwn);
  }

  /** Returns the score that ranks: the mean of each seed's and setting's worst accuracy. */
  double worst() {
    return mean(Measurement::worst);
  }

  /** Returns what tuning promised for {@link #worst}; empty if the rates were not tuned. */
  OptionalDouble tuned() {
    return measurements.stream()
        .map(Measurement::tuned)
        .filter(Objects::nonNull)
        .mapToDouble(Double::doubleValue)
        .average();
  }

  /** Returns the attack of all seeds with the lowest mean accuracy, which may be {@code none}. */
  String worstAttack() {
    Set<String> attacks = new LinkedHashSet<>(measurements.get(0).accuracy().keySet());
    measurements.forEach(measured -> attacks.retainAll(measured.accuracy().keySet()));
    return Collections.min(
        attacks,
        Comparator.comparingDouble(attack -> mean(measured -> measured.accuracy().get(attack))));
  }

  double clean() {
    return mean(Measurement::clean);
  }

  /**
   * Returns the settings in which even the best rate does not beat a constant answer under the
   * worst attack, in tuning or on the test examples.
   */
  List<String> broken() {
    return settings().stream().filter(setting -> in(setting).isBroken()).toList();
  }

  private boolean isBroken() {
    Measurement first = measurements.get(0);
    if (first.constant() == null) {
      return false;
    }
    boolean failsInTuning = first.tuned() != null && first.tuned() <= first.constant().tuning();
    return failsInTuning || worst() <= mean(measured -> measured.constant().test());
  }

  /** Returns the time per step in the slowest setting, from that setting's fastest seed. */
  double millis() {
    return settings().stream().map(this::in).mapToDouble(Standing::leastMillis).max().orElseThrow();
  }

  private double leastMillis() {
    return measurements.stream().mapToDouble(Measurement::millis).min().orElseThrow();
  }

  /** Returns {@link #worst} for each seed, by rising seed. */
  double[] bySeed() {
    Map<Long, Double> scores =
        measurements.stream()
            .collect(
                groupingBy(Measurement::seed, TreeMap::new, averagingDouble(Measurement::worst)));
    return Doubles.toArray(scores.values());
  }

  /** Returns the sample standard deviation of {@link #worst} over the seeds; empty for one seed. */
  OptionalDouble spread() {
    double[] bySeed = bySeed();
    return bySeed.length > 1
        ? OptionalDouble.of(Stats.of(bySeed).sampleStandardDeviation())
        : OptionalDouble.empty();
  }

  private double mean(ToDoubleFunction<Measurement> value) {
    return measurements.stream().mapToDouble(value).average().orElseThrow();
  }
}
