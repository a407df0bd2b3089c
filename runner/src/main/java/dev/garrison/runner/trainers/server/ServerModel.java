package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.SignRow;
import dev.garrison.aggregators.space.Row;
import dev.garrison.cluster.Change;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.optimizers.ServerGraph;
import dev.garrison.runner.schedules.LearningRate;
import dev.garrison.runner.trainers.parts.ModelState;
import java.util.List;
import java.util.Optional;

/** The server's parameters, updated with the aggregate of every step. One thread. */
final class ServerModel implements AutoCloseable {
  private final Optimizer optimizer;
  private final LearningRate learningRate;
  private final ServerGraph graph;
  private Optional<ModelState> state;
  private Parameters parameters;

  /** The change of the parameters since the previous step, if it has a short form. */
  private Optional<Change> change = Optional.empty();

  /** Whether an update has begun but not completed: the graph may hold half of it. */
  private boolean applying;

  /**
   * Starts from the parameters that the graph holds.
   *
   * @param graph the optimizer's graph; closed by the caller, after this
   * @param state the model's running averages, if it has any
   */
  ServerModel(
      Optimizer optimizer,
      LearningRate learningRate,
      ServerGraph graph,
      Optional<ModelState> state) {
    this.optimizer = optimizer;
    this.learningRate = learningRate;
    this.graph = graph;
    this.state = state;
    this.parameters = whole(graph.current());
  }

  private Parameters whole(Parameters updated) {
    return state.map(averages -> averages.join(updated)).orElse(updated);
  }

  /**
   * The current parameters, with the running averages. A caller that keeps them must retain them.
   */
  Parameters parameters() {
    return parameters;
  }

  void replaceState(ModelState next) {
    state = Optional.of(next);
    parameters.close();
    parameters = whole(graph.current());
  }

  Optional<Change> change() {
    return change;
  }

  boolean isApplying() {
    return applying;
  }

  float rate(long step) {
    return learningRate.at(step);
  }

  /** Records a step without an update. */
  void skip() {
    change = Optional.of(new Change.None());
  }

  /**
   * Makes one update.
   *
   * @param step number of the step, from 0
   * @param aggregate the rule's result, length d
   * @param voted the aggregate as packed signs, if the rule voted
   * @param answers what was aggregated
   */
  void apply(long step, Row aggregate, Optional<SignRow> voted, List<WorkerResult> answers) {
    float rate = rate(step) * optimizer.rateFactor(answers.size());
    change =
        voted.flatMap(vote ->
            optimizer.signStep(rate).map(sign -> new Change.Vote(vote, sign.keep(), sign.move())));
    applying = true;
    // Released first: if nothing else holds them, the update works in place.
    parameters.close();
    Parameters updated = graph.apply(aggregate, rate, step + 1);
    state.ifPresent(averages -> averages.update(step, answers));
    parameters = whole(updated);
    applying = false;
  }

  @Override
  public void close() {
    if (!applying) {
      parameters.close();
    }
  }
}
