package dev.garrison.compare.advise;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.options.StandardAttacks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * Runs defences against more and more attacks and seeds, and drops those that fall behind, as in
 * racing algorithms (Maron and Moore 1993). Defences are compared only on the attacks and seeds
 * that all of them have finished.
 */
final class Race {
  /** These break most weak defences, so they come first. */
  static final ImmutableList<String> SCREENING = StandardAttacks.UNTARGETED.subList(0, 4);

  /** How far behind the leader a defence may be on one seed. It shrinks like a standard error. */
  private static final double MARGIN = 0.03;

  /** A choice needs a runner-up. */
  private static final int FINALISTS = 2;

  /** Makes runs. */
  @FunctionalInterface
  interface Track {
    /** Makes the heats in order, and returns the scores of those that ended in time. */
    Map<Heat, Heat.Score> make(String title, List<Heat> heats) throws IOException;
  }

  private record Round(List<String> attacks, int seedIndex) {}

  private final AdviceOptions options;
  private final List<Round> rounds = new ArrayList<>();
  private final List<Standing> field = new ArrayList<>();
  private final List<Standing> dropped = new ArrayList<>();
  private boolean cutShort;

  /** The first round has the screening attacks and the backdoors among the given ones. */
  Race(List<Candidate> candidates, List<String> attacks, Criterion metric, AdviceOptions options) {
    this.options = options;
    candidates.forEach(
        defence -> field.add(new Standing(defence, metric, LinkedListMultimap.create())));
    List<String> further =
        attacks.stream()
            .filter(attack ->
                StandardAttacks.UNTARGETED.contains(attack) && !SCREENING.contains(attack))
            .toList();
    List<String> first = new ArrayList<>(attacks);
    first.removeAll(further);
    first.add(0, Heat.NONE);
    rounds.add(new Round(first, 0));
    rounds.add(new Round(further, 0));
    for (int k = 1; k < options.seeds(); k++) {
      rounds.add(new Round(ImmutableList.copyOf(Iterables.concat(first, further)), k));
    }
  }

  /**
   * Runs until all rounds are over, or the time is.
   *
   * @param affordable estimates how many more runs fit into the budget
   */
  void run(Track track, IntSupplier affordable) throws IOException {
    for (int k = 0; k < rounds.size() && !cutShort; k++) {
      if (k > 0) {
        // Leave time for the round after this one too, so that a choice rests on several seeds
        int each = rounds.stream().skip(k).limit(2).mapToInt(round -> round.attacks.size()).sum();
        drop(MARGIN / Math.sqrt(rounds.get(k - 1).seedIndex + 1.0), affordable.getAsInt() / each);
      }
      Round round = rounds.get(k);
      List<Heat> heats = new ArrayList<>();
      for (String attack : round.attacks) {
        field.forEach(one ->
            heats.add(new Heat(one.defence(), attack, options.firstSeed() + round.seedIndex)));
      }
      Map<Heat, Heat.Score> scores =
          track.make(
              "round %d of %d, %d defences".formatted(k + 1, rounds.size(), field.size()), heats);
      cutShort = scores.size() < heats.size();
      // Each seed has its own validation examples, so a part of a later seed would skew the
      // attacks' means
      if (!cutShort || round.seedIndex == 0) {
        record(heats, scores);
      }
    }
  }

  private void record(List<Heat> heats, Map<Heat, Heat.Score> scores) {
    for (List<Heat> alike : Lists.partition(heats, field.size())) {
      if (scores.keySet().containsAll(alike)) {
        Streams.forEachPair(
            field.stream(),
            alike.stream(),
            (one, heat) -> one.scores().put(heat.attack(), scores.get(heat)));
      }
    }
  }

  private void drop(double margin, int room) {
    sort();
    Standing leader = field.get(0);
    for (int k = field.size() - 1; k >= FINALISTS; k--) {
      Standing one = field.get(k);
      if (k >= room
          || one.metric().shortfall(one.worst(), leader.worst()) > margin
          || (passes(leader) && !passes(one))) {
        dropped.add(0, field.remove(k));
      }
    }
  }

  private boolean passes(Standing one) {
    return one.passes(options.maxSuccess());
  }

  private void sort() {
    field.sort(
        Comparator.comparing(this::passes)
            .thenComparing(one -> !one.learnsNothing())
            .thenComparingDouble(one -> one.metric().sign() * one.worst())
            .thenComparingDouble(one -> one.metric().sign() * one.value(Heat.NONE))
            .reversed());
    Standing leader = field.get(0);
    if (!leader.halting().isEmpty()) {
      field.stream()
          .filter(rival -> rival.halting().isEmpty() && isLevelWith(leader, rival))
          .findFirst()
          .ifPresent(rival -> Collections.rotate(field.subList(0, field.indexOf(rival) + 1), 1));
    }
  }

  /** A halt is no score, so it only decides between defences that the race cannot tell apart. */
  private boolean isLevelWith(Standing leader, Standing rival) {
    return passes(rival) == passes(leader)
        && rival.learnsNothing() == leader.learnsNothing()
        && rival.metric().shortfall(rival.worst(), leader.worst()) <= MARGIN;
  }

  /** The finalists, then the others by how long they lasted; empty unless all met an attack. */
  List<Standing> ranking() {
    if (field.get(0).scores().keySet().stream().allMatch(Heat.NONE::equals)) {
      return List.of();
    }
    sort();
    return ImmutableList.copyOf(Iterables.concat(field, dropped));
  }

  /** Whether the time ended before the last round did. */
  boolean isCutShort() {
    return cutShort;
  }
}
