package dev.garrison.cluster.update;

import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchGradient;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.sites.ClassCounts;
import java.util.Optional;
import java.util.stream.IntStream;

/** The sampling and gradient stages at work on one share of the examples. One thread at a time. */
public final class GradientSource implements AutoCloseable {
  private final UpdateSpec spec;
  private final Custody custody;
  private final Samples samples;
  private final GradientStage.Computation gradient;
  private final RandomSource random;
  private final Optional<ClientRounds> client;

  /**
   * Opens the examples.
   *
   * @param order seed of the sampling stage
   * @param draws seed of the gradient stage
   */
  public GradientSource(
      UpdateSpec spec,
      Custody custody,
      Experiment experiment,
      int[] shard,
      Seed order,
      Seed draws) {
    this.spec = spec;
    this.custody = custody;
    random = custody.randomFor(spec.gradient(), draws);
    spec.checkClasses(experiment.train().shape(), experiment.model());
    gradient =
        spec.gradient()
            .open(() ->
                new ClassCounts(experiment.train(), IntStream.of(shard))
                    .logShares(spec.order(experiment.partition().order())));
    samples = custody.samples(spec, experiment, shard, order);
    client =
        ComputedInPython.hasClient(experiment.model())
            ? Optional.of(new ClientRounds(experiment.train(), shard, draws))
            : Optional.empty();
  }

  /** The user's own client, which takes the place of both stages and of the local steps. */
  public Optional<ClientRounds> client() {
    return client;
  }

  /** Computes a gradient, and returns its loss; NaN if that has to stay at the site. */
  public float compute(GradientRequest request) {
    spec.privacy().ifPresent(custody::charge);
    if (custody.hasBudget()) {
      request.lane().isolateExamples(custody.classWeights());
    }
    long start = System.nanoTime();
    float loss = gradient.compute(request, samples, random);
    custody.answerTime().await(start);
    return custody.withholds(spec) ? Float.NaN : loss;
  }

  /** Whether a gradient is just that of one batch, so that {@link #prepare} serves. */
  public boolean isOneBatch() {
    return gradient instanceof BatchComputation
        && samples instanceof BatchSource
        && client.isEmpty()
        && spec.privacy().isEmpty();
  }

  /**
   * In place of {@link #compute}, reads the batch and leaves its gradient to the caller. It goes to
   * {@code out}, and not to the request's row.
   */
  public BatchGradient prepare(GradientRequest request, Row out) {
    return ((BatchComputation) gradient).prepare(request, out, samples, random);
  }

  /** May read the next sample now, if it has at most this many values. */
  public void readAhead(int maximum) {
    samples.readAhead(maximum);
  }

  @Override
  public void close() {
    samples.close();
  }

  /** Whether a request always gives the same gradient. */
  public boolean isSeeded() {
    return !custody.withholds(spec);
  }
}
