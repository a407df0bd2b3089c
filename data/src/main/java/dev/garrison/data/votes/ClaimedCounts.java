package dev.garrison.data.votes;

import java.util.stream.LongStream;

/** Limits what f false counts of rows can add to a total. */
public final class ClaimedCounts {
  /** Honest suppliers differ in size too, so the counts stand if they add up to this much more. */
  private static final double TOLERANCE = 1.5;

  private ClaimedCounts() {}

  /**
   * The most that one claim counts for. That is the (f+1)-th largest, which an honest supplier
   * reaches too, or {@link Long#MAX_VALUE} if it would change the total little.
   */
  public static long cap(long[] claims, int f) {
    long cap = LongStream.of(claims).sorted().toArray()[Math.max(0, claims.length - 1 - f)];
    return (double) LongStream.of(claims).sum() > TOLERANCE * total(claims, cap)
        ? cap
        : Long.MAX_VALUE;
  }

  /** The sum of the capped claims. */
  public static long total(long[] claims, long cap) {
    return LongStream.of(claims).map(claim -> Math.min(claim, cap)).sum();
  }
}
