package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.core.StateNames;
import dev.garrison.core.Stateful;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.state.Checkpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A model's running averages, as batch normalization has them. Workers report those of their
 * batches. A rule aggregates the reports of a step, so that f Byzantine workers cannot poison them,
 * and each running average moves towards the result. One thread.
 *
 * <p>Like Adam's moments, the averages do not remember what they began with: after t steps with
 * decay ρ, a report counts 1 − ρ of 1 − ρ^t. Otherwise evaluations of short runs would be
 * meaningless.
 */
final class ModelState implements Stateful, AutoCloseable {
  private static final String UPDATES = "updates";
  private static final String RULE = "rule";

  /** So many updates that ρ^t is 0, and few enough to be counted on exactly in a float. */
  private static final long SETTLED = 1 << 20;

  private final Aggregator rule;
  private final double decay;
  private final float[] averages;
  private final float[] aggregate;
  private long updates;
  private Parameters current;

  /**
   * @param rule for rows of length s
   * @param first the first running averages, length s
   * @param decay ρ, in [0, 1)
   */
  ModelState(Aggregator rule, float[] first, double decay) {
    this.rule = rule;
    this.decay = decay;
    this.averages = first.clone();
    this.aggregate = new float[first.length];
    this.current = Parameters.copyOf(averages);
  }

  /** Takes over the averages of a trained model, which reports then change at the usual rate. */
  void startFrom(float[] trained) {
    System.arraycopy(trained, 0, averages, 0, averages.length);
    updates = SETTLED;
    renew();
  }

  /** A model with its running averages. Closing the result closes {@code parameters}. */
  Parameters join(Parameters parameters) {
    return parameters.withState(current.retain());
  }

  /** Takes in the reports of one step. Changes nothing if there are too few for the rule. */
  void update(long step, List<WorkerResult> answers) {
    List<WorkerResult> reports =
        answers.stream().filter(answer -> answer.averages().length == averages.length).toList();
    if (reports.isEmpty() || !aggregate(step, reports)) {
      return;
    }
    updates++;
    double share = (1 - decay) / (1 - StrictMath.pow(decay, updates));
    for (int i = 0; i < averages.length; i++) {
      averages[i] = (float) (averages[i] + share * (aggregate[i] - (double) averages[i]));
    }
    renew();
  }

  private boolean aggregate(long step, List<WorkerResult> reports) {
    try {
      rule.aggregate(
          new Proposals(
              step,
              reports.stream().mapToInt(WorkerResult::worker).toArray(),
              reports.stream().map(WorkerResult::averages).toArray(float[][]::new)),
          aggregate);
      return true;
    } catch (NotEnoughProposalsException e) {
      return false;
    }
  }

  private void renew() {
    current.close();
    current = Parameters.copyOf(averages);
  }

  @Override
  public Map<String, float[]> state() {
    Map<String, float[]> all = new HashMap<>();
    all.put(Checkpoint.AVERAGES, averages.clone());
    all.put(UPDATES, new float[] {updates});
    if (rule instanceof Stateful stateful) {
      all.putAll(StateNames.prefix(RULE, stateful.state()));
    }
    return all;
  }

  @Override
  public void restore(Map<String, float[]> state) {
    float[] saved = state.get(Checkpoint.AVERAGES);
    float[] count = state.get(UPDATES);
    if (saved == null || count == null || saved.length != averages.length || count.length != 1) {
      throw new IllegalArgumentException("the model's running averages are missing or others");
    }
    System.arraycopy(saved, 0, averages, 0, saved.length);
    updates = (long) count[0];
    if (rule instanceof Stateful stateful) {
      stateful.restore(StateNames.unprefix(RULE, state));
    }
    renew();
  }

  @Override
  public void close() {
    current.close();
  }
}
