package dev.garrison.aggregators;

import dev.garrison.core.PluginKind;

/**
 * A gradient aggregation rule: n proposals of length d in, one vector of length d out.
 *
 * <p>A rule is built for a declared {@link Cohort} (constructor parameter) and checks there that n
 * and f fit it. It runs in the caller's fork-join pool, or in the common one, and gives the same
 * bits for every number of threads. One call at a time. Rules with memory also implement {@link
 * dev.garrison.core.Stateful}.
 */
public interface Aggregator {
  /** Rules as plugins. */
  PluginKind<Aggregator> KIND = PluginKind.of("aggregator", Aggregator.class);

  /**
   * Combines this step's proposals.
   *
   * @param proposals the rows present, never modified; rows left out whole are noted with {@link
   *     Proposals#exclude}
   * @param out where the result goes, length d, none of the rows; every element is written, and is
   *     finite whatever up to f rows hold
   * @throws NotEnoughProposalsException if too few usable rows came; {@code out} is then undefined
   * @throws IllegalArgumentException if {@code out} has the wrong length or is a row
   */
  void aggregate(Proposals proposals, float[] out);

  /** The aggregate of a step, in a new array. */
  default float[] aggregate(Proposals proposals) {
    float[] out = new float[proposals.dimension()];
    aggregate(proposals, out);
    return out;
  }

  /**
   * The aggregate of rows of equal length, in a new array. They count as step 0; a rule that draws
   * or counts steps needs {@link Proposals}.
   */
  default float[] aggregate(float[]... rows) {
    return aggregate(Proposals.of(rows));
  }

  /**
   * Excludes the rows that {@link #aggregate(Proposals, float[])} would, and skips the same steps.
   * A rule overrides this where it can save computing the result.
   *
   * @param scratch of length d; undefined afterwards
   */
  default void select(Proposals proposals, float[] scratch) {
    aggregate(proposals, scratch);
  }
}
