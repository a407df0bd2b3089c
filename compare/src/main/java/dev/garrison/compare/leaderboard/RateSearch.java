package dev.garrison.compare.leaderboard;

import static java.util.Comparator.comparingDouble;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the learning rate with the best worst accuracy, by branch and bound.
 *
 * <p>A rate is judged by a clean run and by every attack on one seed, and by its two worst attacks
 * on a second seed. The worst accuracy so far bounds a rate's result from above. So only the rate
 * that leads gets another run, and the first leader that has had all its runs is the best of all.
 * The best rate without an attack is found in the same way, by the clean runs of both seeds.
 */
final class RateSearch {
  static final long FIRST_SEED = 1;
  static final long SECOND_SEED = 2;

  private static final int REPEATED_ATTACKS = 2;

  /** Trains a model, and returns its validation accuracy. */
  @FunctionalInterface
  interface Validation {
    double accuracy(double rate, String attack, long seed);
  }

  /**
   * A rate, with the results that it has so far.
   *
   * @param first the accuracy under each attack on the first seed, including the clean run
   * @param second the same on the second seed
   */
  record Candidate(double rate, Map<String, Double> first, Map<String, Double> second) {
    double worst() {
      return first.keySet().stream().mapToDouble(this::under).min().orElseThrow();
    }

    /** Returns the lower of the seeds' accuracies under an attack. */
    double under(String attack) {
      return Math.min(first.get(attack), second.getOrDefault(attack, 1.0));
    }

    private double clean() {
      return first.get(Measurement.CLEAN);
    }
  }

  private final Validation validation;
  private final List<String> attacks;

  /** The attack that last lowered a bound comes first, since it will probably lower others too. */
  private final List<String> order;

  /** Each rate's clean accuracy on the first seed, which both searches need. */
  private final Map<Double, Double> cleanRuns = new HashMap<>();

  RateSearch(List<String> attacks, Validation validation) {
    this.validation = validation;
    this.attacks = List.copyOf(attacks);
    this.order = new ArrayList<>(attacks);
  }

  /** Returns the best rate. Among equal ones, the clean run decides, and then their order. */
  Candidate best(List<Double> rates) {
    List<Candidate> candidates = rates.stream().map(this::withCleanRun).toList();
    while (true) {
      Candidate leader =
          Collections.max(
              candidates, comparingDouble(Candidate::worst).thenComparingDouble(Candidate::clean));
      if (!attackOnFirstSeed(leader) && !attackOnSecondSeed(leader)) {
        return leader;
      }
    }
  }

  /** Returns the rate whose worse seed is best without an attack; among equal ones, the first. */
  double bestWithoutAttack(List<Double> rates) {
    List<Candidate> candidates = rates.stream().map(this::withCleanRun).toList();
    while (true) {
      Candidate leader = Collections.max(candidates, comparingDouble(Candidate::worst));
      if (!leader.second().isEmpty()) {
        return leader.rate();
      }
      double accuracy = validation.accuracy(leader.rate(), Measurement.CLEAN, SECOND_SEED);
      leader.second().put(Measurement.CLEAN, accuracy);
    }
  }

  private Candidate withCleanRun(double rate) {
    double accuracy =
        cleanRuns.computeIfAbsent(
            rate, key -> validation.accuracy(rate, Measurement.CLEAN, FIRST_SEED));
    Map<String, Double> first = new HashMap<>();
    first.put(Measurement.CLEAN, accuracy);
    return new Candidate(rate, first, new HashMap<>());
  }

  /** Makes a rate's next run on the first seed, and returns whether one was left. */
  private boolean attackOnFirstSeed(Candidate candidate) {
    Optional<String> next =
        order.stream().filter(attack -> !candidate.first().containsKey(attack)).findFirst();
    if (next.isEmpty()) {
      return false;
    }
    String attack = next.get();
    double bound = candidate.worst();
    candidate.first().put(attack, validation.accuracy(candidate.rate(), attack, FIRST_SEED));
    if (candidate.worst() < bound) {
      order.remove(attack);
      order.add(0, attack);
    }
    return true;
  }

  /** Makes a rate's next run on the second seed, and returns whether one was left. */
  private boolean attackOnSecondSeed(Candidate candidate) {
    Optional<String> next =
        attacks.stream()
            .sorted(comparingDouble(candidate.first()::get))
            .limit(REPEATED_ATTACKS)
            .filter(attack -> !candidate.second().containsKey(attack))
            .findFirst();
    next.ifPresent(attack ->
        candidate.second().put(attack, validation.accuracy(candidate.rate(), attack, SECOND_SEED)));
    return next.isPresent();
  }
}
