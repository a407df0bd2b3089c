package dev.garrison.cluster.update;

import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.privacy.PrivacyBounds;

/**
 * Takes each example independently of all others, as the privacy accountant assumes.
 *
 * @param rate probability q of each example
 */
@Plugin(name = PoissonSample.NAME, summary = "each example with a fixed probability")
public record PoissonSample(@Arg(name = "rate", help = "probability of each example") double rate)
    implements SampleStage {
  static final String NAME = "poisson";

  /** Checks the range. */
  public PoissonSample {
    PrivacyBounds.rate(rate);
  }

  @Override
  public Stage.Randomness randomness() {
    return Stage.Randomness.SECRET;
  }

  @Override
  public Samples open(Experiment experiment, int[] shard, RandomSource random) {
    return new PoissonBatches(
        experiment.train(), SamplingUnits.ofRows(shard), rate, experiment.batchSize(), random);
  }
}
