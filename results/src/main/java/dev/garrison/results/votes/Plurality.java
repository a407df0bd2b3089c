package dev.garrison.results.votes;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;

/**
 * The class that most of k models name for one example, with its certificate.
 *
 * <p>Formula: for the winner a, lead = votes(a) − max over b ≠ a of (votes(b) + [b &lt; a]) −
 * missing votes. A tie goes to the first class, and NaN is a missing vote. Immutable. Cost: k +
 * classes.
 *
 * <p>Paper: Cao et al. 2022, FLCert, arXiv 2210.00584.
 */
public final class Plurality {
  /** A missing vote for a class that is not listed, but would win a tie with all that are. */
  public static final double UNLISTED_FIRST = -1;

  private final double[] votes;
  private final int[] counts;
  private final int cast;
  private final int missing;
  private final int winner;
  private final int lead;

  /** The votes that the winner needs against a class without any: 1 if it can lose a tie. */
  private final int minNeeded;

  /** Counts each model's vote: the number of a class, NaN or {@link #UNLISTED_FIRST}. */
  public Plurality(double[] votes, int classes) {
    this.votes = votes.clone();
    counts = new int[classes];
    int valid = 0;
    for (double vote : votes) {
      if (vote >= 0) {
        counts[(int) vote]++;
        valid++;
      }
    }
    cast = valid;
    missing = votes.length - valid;
    winner = Ints.indexOf(counts, Ints.max(counts));
    minNeeded = winner > 0 || Doubles.contains(votes, UNLISTED_FIRST) ? 1 : 0;
    int needed = minNeeded;
    for (int rival = 0; rival < classes; rival++) {
      if (rival != winner) {
        needed = Math.max(needed, toBeat(rival, winner));
      }
    }
    lead = counts[winner] - needed - missing;
  }

  /** The votes with which a candidate wins against a rival. */
  private int toBeat(int rival, int candidate) {
    return counts[rival] + (rival < candidate ? 1 : 0);
  }

  /** The first class with the most votes. */
  public int winner() {
    return winner;
  }

  /** The number of votes that are not missing. */
  public int cast() {
    return cast;
  }

  /** The votes that the winner can lose, even if all missing votes go to its closest rival. */
  public int lead() {
    return lead;
  }

  /** Whether the honest models alone elect the winner, whichever f models are hostile. */
  public boolean isCertified(int f) {
    return lead >= f;
  }

  /** Whether the winner stays, however any f models change their votes. */
  public boolean withstands(int f) {
    return lead >= 2 * f;
  }

  /** Returns whether the winner stays, however these models and the missing ones vote. */
  boolean withstands(int[] liars) {
    int free = missing;
    for (int liar : liars) {
      free += votes[liar] >= 0 ? 1 : 0;
    }
    int spare = counts[winner] - votesAmong(liars, winner) - free;
    for (double vote : votes) {
      int rival = (int) vote;
      if (vote >= 0
          && rival != winner
          && toBeat(rival, winner) - votesAmong(liars, rival) > spare) {
        return false;
      }
    }
    return spare >= minNeeded;
  }

  private int votesAmong(int[] models, int candidate) {
    int count = 0;
    for (int model : models) {
      count += votes[model] == candidate ? 1 : 0;
    }
    return count;
  }

  /** Whether a class wins if it gets the missing votes, and the f others that help it most. */
  public boolean canElect(int target, int f) {
    int reached = counts[target] + missing + f;
    int toTake = 0;
    for (int rival = 0; rival < counts.length; rival++) {
      if (rival != target) {
        toTake += Math.max(0, toBeat(rival, target) - reached);
      }
    }
    return toTake <= f;
  }

  /** A class's share of the votes. One further vote is spread over all classes, so none is 0. */
  double share(int candidate) {
    return (counts[candidate] + 1.0 / counts.length) / (cast + 1);
  }
}
