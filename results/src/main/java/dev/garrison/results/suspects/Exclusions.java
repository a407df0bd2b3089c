package dev.garrison.results.suspects;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Counts whom the defence excluded at most steps. This is a fact and no finding: Krum excludes
 * nearly everyone, and the one worker that it keeps may be the attacker.
 */
final class Exclusions {
  private final String noun;

  /** Those who sent anything, the most often excluded first. */
  private final List<Participant> ranking;

  Exclusions(List<Participant> participants, String noun) {
    this.noun = noun;
    ranking =
        participants.stream()
            .filter(worker -> sent(worker) > 0)
            .sorted(Comparator.comparingDouble(Exclusions::share).reversed())
            .toList();
  }

  /** Returns those who were excluded at over half of the steps at which their proposal arrived. */
  List<Participant> atMostSteps() {
    return ranking.stream().filter(worker -> 2 * excluded(worker) > sent(worker)).toList();
  }

  /** Names {@link #atMostSteps} with their counts, and for comparison the least often excluded. */
  Optional<String> text() {
    List<Participant> often = atMostSteps();
    if (often.isEmpty()) {
      return Optional.empty();
    }
    ListMultimap<String, String> namesByCount = LinkedListMultimap.create();
    often.forEach(worker -> namesByCount.put(count(worker), worker.name()));
    List<String> clauses = new ArrayList<>();
    int remaining = often.size();
    for (String count : Iterables.limit(namesByCount.keySet(), Suspects.MOST_LINES)) {
      List<String> names = namesByCount.get(count);
      clauses.add(subject(names) + " at " + count);
      remaining -= names.size();
    }
    if (remaining > 0) {
      clauses.add(remaining + " more at over half of their steps");
    }
    Participant least = Iterables.getLast(ranking);
    String comparison =
        share(least) < share(ranking.get(0))
            ? " It excluded %s %s least often, at %s.".formatted(noun, least.name(), count(least))
            : "";
    return Optional.of("The defence excluded " + String.join("; ", clauses) + "." + comparison);
  }

  private String subject(List<String> names) {
    return noun + (names.size() == 1 ? " " : "s ") + Suspects.listed(names);
  }

  private static String count(Participant worker) {
    return "%s of %s steps".formatted(excluded(worker), sent(worker));
  }

  private static double share(Participant worker) {
    return (double) excluded(worker) / sent(worker);
  }

  private static long excluded(Participant worker) {
    return worker.counts().count("excluded");
  }

  private static long sent(Participant worker) {
    return worker.counts().count("on_time");
  }
}
