package dev.garrison.runner.transport;

import dev.garrison.cluster.remote.RemoteEvaluator;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Evaluates on a cluster's node. After the first failure, always evaluates in this process, since
 * waiting for the node before every evaluation would take too long.
 */
final class NodeEvaluator implements Evaluator {
  private static final Logger LOG = LogManager.getLogger();
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Duration PATIENCE_AT_THE_END = Duration.ofSeconds(10);

  private final RemoteEvaluator node;
  private final Evaluator here;
  private final BooleanSupplier stopAsked;
  private boolean failed;

  /**
   * @param node closed with this
   * @param here replaces the node after a failure; closed by the caller
   * @param stopAsked shortens the wait for the node
   */
  NodeEvaluator(RemoteEvaluator node, Evaluator here, BooleanSupplier stopAsked) {
    this.node = node;
    this.here = here;
    this.stopAsked = stopAsked;
  }

  @Override
  public Evaluation evaluate(long step, Parameters parameters) {
    if (!failed) {
      Duration patience = stopAsked.getAsBoolean() ? PATIENCE_AT_THE_END : PATIENCE;
      Optional<Evaluation> result = node.evaluate(step, parameters, patience);
      if (result.isPresent()) {
        return result.get();
      }
      failed = true;
      LOG.info("step {} was not evaluated on its node; evaluating here from now on", step);
    }
    return here.evaluate(step, parameters);
  }

  @Override
  public void close() {
    node.close();
  }
}
