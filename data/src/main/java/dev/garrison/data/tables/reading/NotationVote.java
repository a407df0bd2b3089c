package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableMultiset;
import java.util.stream.Stream;

/**
 * Settles the convention of a source whose own cells prove none. A single other source can only
 * confirm what the size of its numbers shows.
 *
 * @param votes the convention that each source proves, including the undecided sources
 */
public record NotationVote(ImmutableMultiset<Convention> votes) {
  /** The fewest sources that may decide for another. */
  static final int MIN_VOTES = 2;

  /**
   * How a source would be read without the others.
   *
   * @param convention {@code OPEN} for dates, unless a schema has their order
   * @param ofSchema whether a schema gives it; otherwise it is a guess
   * @param fit how well the source's own cells go with it
   */
  public record Presumption(Convention convention, boolean ofSchema, Fit fit) {
    boolean plausible() {
      return fit == Fit.PLAUSIBLE;
    }

    /** Returns the least plurality that can overrule it, if it is not plausible. */
    int quorum() {
      return fit == Fit.OFF_SCALE ? 1 : MIN_VOTES;
    }
  }

  public enum Fit {
    PLAUSIBLE,
    DOUBTFUL,
    /** The other reading is closer to the schema's scale. */
    OFF_SCALE
  }

  public static NotationVote of(Stream<Convention> bySource) {
    return new NotationVote(bySource.collect(ImmutableMultiset.toImmutableMultiset()));
  }

  /** Returns the convention with more votes; {@code MIXED} for a tie, {@code OPEN} without any. */
  public Convention leader() {
    return Convention.ofCounts(votes.count(Convention.FIRST), votes.count(Convention.SECOND));
  }

  private int majorityOfOthers() {
    return Math.max(MIN_VOTES, (votes.size() - 1) / 2 + 1);
  }

  /**
   * Returns the presumed convention, unless most other sources prove the opposite. Small sources
   * often prove nothing, so a plurality overrules a presumption that is not plausible. Against a
   * schema it must be unopposed, as in a file that is wholly in another notation.
   */
  public Convention settle(Presumption presumed) {
    Convention leader = leader();
    if (!leader.isDecided()) {
      return presumed.convention();
    }
    boolean schemaIsUsed = presumed.ofSchema() && votes.contains(presumed.convention());
    int needed = presumed.plausible() || schemaIsUsed ? majorityOfOthers() : presumed.quorum();
    return votes.count(leader) >= needed ? leader : presumed.convention();
  }

  /**
   * Returns a lower bound on the number of sources that would have to change their cells to
   * overrule a presumption. It is 0 if the other sources decide already.
   */
  int margin(Presumption presumed) {
    Convention own = presumed.convention();
    if (!own.isDecided() || settle(presumed) != own) {
      return 0;
    }
    int against = votes.count(own.opposite());
    int support = votes.count(own);
    int toMajority = majorityOfOthers() - against;
    // Each source that changes sides closes the gap by two
    int toSilenceOrPass = presumed.ofSchema() ? support : (support - against) / 2 + 1;
    int toPlurality = Math.max(presumed.quorum() - against, toSilenceOrPass);
    return presumed.plausible() ? toMajority : Math.min(toMajority, toPlurality);
  }
}
