package dev.garrison.compare.assessment;

import dev.garrison.runner.notes.AttackNotes;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the runs in which no attacker acted, as client sampling can cause, out of an attack's
 * means.
 */
public final class IdleSeeds {
  private IdleSeeds() {}

  /** Returns whether a run's remarks say that no attacker acted. */
  public static boolean isIdle(Collection<String> remarks) {
    return remarks.contains(AttackNotes.NEVER_ACTED) || remarks.contains(AttackNotes.NEVER_DRAWN);
  }

  /** Returns the runs in which an attacker acted, or all runs if there is no such one. */
  public static <T> List<T> counted(Collection<T> runs, Predicate<T> isIdle) {
    List<T> attacked = runs.stream().filter(isIdle.negate()).toList();
    return attacked.isEmpty() ? List.copyOf(runs) : attacked;
  }

  /** Returns the distinct remarks of the counted runs, and one that counts the others. */
  public static <T> List<String> remarks(
      Collection<T> runs, Predicate<T> isIdle, Function<T, List<String>> remarks) {
    List<T> counted = counted(runs, isIdle);
    Stream<String> own = counted.stream().map(remarks).flatMap(List::stream).distinct();
    if (counted.size() == runs.size()) {
      return own.toList();
    }
    String count =
        "no attacker acted in %d of %d seeds, which the mean leaves out"
            .formatted(runs.size() - counted.size(), runs.size());
    return Stream.concat(Stream.of(count), own).toList();
  }
}
