package dev.garrison.cluster.update;

import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.core.Seed;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.experiments.Experiment;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What a worker's host keeps from the server: secret randomness and a privacy budget. Immutable.
 */
public final class Custody {
  /** Keeps nothing. All randomness is seeded, so privacy is only simulated. */
  public static final Custody SIMULATED =
      new Custody(false, privacy -> {}, Optional.empty(), Duration.ZERO, ImmutableDoubleArray.of());

  private final boolean secret;
  private final Consumer<Privacy> charge;
  private final Optional<SamplingUnits> units;
  private final AnswerTime time;
  private final ImmutableDoubleArray classWeights;

  private Custody(
      boolean secret,
      Consumer<Privacy> charge,
      Optional<SamplingUnits> units,
      Duration time,
      ImmutableDoubleArray classWeights) {
    this.classWeights = classWeights;
    this.units = units;
    this.time = new AnswerTime(time);
    this.secret = secret;
    this.charge = charge;
  }

  /**
   * That of a real site.
   *
   * @param charge called by the worker's thread before each private gradient is computed; it throws
   *     to prevent that
   */
  public static Custody secret(Consumer<Privacy> charge) {
    return new Custody(true, charge, Optional.empty(), Duration.ZERO, ImmutableDoubleArray.of());
  }

  /** The same with a factor for the clipped gradients of each class; empty for none. */
  public Custody budgeted(
      SamplingUnits sampled, Duration answerTime, ImmutableDoubleArray weights) {
    return new Custody(secret, charge, Optional.of(sampled), answerTime, weights);
  }

  ImmutableDoubleArray classWeights() {
    return classWeights;
  }

  Samples samples(UpdateSpec spec, Experiment experiment, int[] shard, Seed seed) {
    RandomSource random = randomFor(spec.sample(), seed);
    return units.isPresent()
        ? new PoissonBatches(
            experiment.train(),
            units.get(),
            spec.privacy().orElseThrow().rate(),
            experiment.batchSize(),
            random)
        : spec.sample().open(experiment, shard, random);
  }

  /** Runs other work on the examples so that it takes the time that a gradient does. */
  public void inAnswerTime(Runnable work) {
    long start = System.nanoTime();
    work.run();
    time.await(start);
  }

  boolean hasBudget() {
    return units.isPresent();
  }

  AnswerTime answerTime() {
    return time;
  }

  /** Whether losses, scores and counts have to stay with the host under these stages. */
  public boolean withholds(UpdateSpec spec) {
    return secret && spec.privacy().isPresent();
  }

  void charge(Privacy privacy) {
    charge.accept(privacy);
  }

  /** Gives a stage the randomness that it declares. */
  RandomSource randomFor(Stage stage, Seed seed) {
    return switch (stage.randomness()) {
      case NONE ->
          () -> {
            throw new IllegalStateException(stage + " declares no randomness");
          };
      case SEEDED -> () -> seed;
      case SECRET -> secret ? new SecretRandom() : () -> seed;
    };
  }
}
