package dev.garrison.cluster.update;

/**
 * One step on the way from a worker's examples to its update. A stage is a public record with
 * {@code @Plugin} in this package, where it is found by its name. Immutable.
 */
public sealed interface Stage permits SampleStage, GradientStage, Transform, CodecStage {

  /** Where a stage's random numbers come from. */
  enum Randomness {
    /** It draws none. */
    NONE,
    /** From the run's seed, which the server knows. */
    SEEDED,
    /** From a secret at a real site, and from the run's seed in a simulation. */
    SECRET
  }

  /** Where its random numbers come from. */
  Randomness randomness();
}
