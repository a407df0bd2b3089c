package dev.garrison.runner.diagnostics;

import com.google.common.math.LongMath;
import dev.garrison.core.text.Phrases;
import dev.garrison.runner.outcome.Members;
import dev.garrison.runner.records.WorkerTotals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Counts the members and rows that a model came from. Not thread-safe. */
public final class MemberTally {
  private static final int MAX_NAMES = 10;

  /**
   * A member's part in a run, as shares of the steps at which its seat was asked.
   *
   * @param counted the share at which its proposal came in time
   * @param missed the share at which it had the seat, and no proposal came
   */
  public record Attendance(double counted, double missed) {
    /** That of a member that never joined, or was never asked. */
    public static final Attendance NONE = new Attendance(0, 0);

    /**
     * Computes the shares. An asynchronous step takes whichever proposals are there, so a member
     * misses it only by being away, unless it never proposes at all.
     *
     * @param seat the totals of all its holders
     * @param steps the run's
     * @param held those at which the member had the seat
     * @param missing those of them at which it was missing
     */
    public static Attendance of(
        WorkerTotals seat, long steps, long held, long missing, boolean synchronous) {
      long asked = synchronous ? seat.onTime() + seat.missing() : steps;
      if (asked == 0) {
        return NONE;
      }
      double tenure = (double) held / steps;
      double missed = !synchronous && seat.onTime() == 0 ? tenure : (double) missing / asked;
      return new Attendance(tenure - missed, missed);
    }

    /** Whether the model came from this member. */
    public boolean counts() {
      return counted >= 0.5;
    }
  }

  /**
   * The member with the worst score.
   *
   * @param clause names it and its score
   * @param scores see {@link Members#worstScores}
   */
  public record Worst(String name, String clause, Map<String, Double> scores) {}

  private record Entry(String name, long rows, Attendance attendance, boolean mayLeave) {}

  private final String noun;
  private final List<Entry> entries = new ArrayList<>();

  /** Begins a tally of sites or of workers, given as a singular noun. */
  public MemberTally(String noun) {
    this.noun = noun;
  }

  /**
   * Adds a member.
   *
   * @param rows as it claims; 0 if it does not say
   * @param mayLeave whether its absence is intended, so that it cannot be lost
   */
  public void add(String name, long rows, Attendance attendance, boolean mayLeave) {
    entries.add(new Entry(name, rows, attendance, mayLeave));
  }

  /** Returns the facts for the run's outcome. */
  public Members members(Optional<Worst> worst) {
    List<Entry> counted = entries.stream().filter(entry -> entry.attendance.counts()).toList();
    long rows = counted.stream().mapToLong(Entry::rows).reduce(0, LongMath::saturatedAdd);
    return new Members(
        counted.size(),
        entries.size(),
        rows > 0 ? OptionalLong.of(rows) : OptionalLong.empty(),
        names(entry -> !entry.mayLeave && entry.attendance.missed() > 0.5),
        worst.map(Worst::name),
        worst.map(Worst::scores).orElse(Map.of()));
  }

  /** Returns the same facts in one line. */
  public String text(Optional<Worst> worst) {
    Members members = members(worst);
    StringBuilder text =
        new StringBuilder(
            "the model came from %s of %s"
                .formatted(members.count(), Phrases.count(members.total(), noun)));
    if (members.rows().isPresent()) {
      boolean allSay = names(entry -> entry.attendance.counts() && entry.rows == 0).isEmpty();
      text.append(allSay ? ", with " : ", with at least ")
          .append(Phrases.count(members.rows().getAsLong(), "row"));
    }
    leftOut().ifPresent(clause -> text.append("; ").append(clause));
    worst.ifPresent(member -> text.append("; ").append(member.clause()));
    return text.toString();
  }

  /** Returns a clause that names the members that the model did not come from. */
  public Optional<String> leftOut() {
    List<String> names = names(entry -> !entry.attendance.counts());
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s%s %s counted in under half of the steps"
            .formatted(
                noun,
                names.size() == 1 ? "" : "s",
                Phrases.firstFew(names, MAX_NAMES, name -> name)));
  }

  private List<String> names(Predicate<Entry> test) {
    return entries.stream().filter(test).map(Entry::name).toList();
  }
}
