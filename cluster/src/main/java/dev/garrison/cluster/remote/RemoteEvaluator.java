package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.pools.RunUpdates;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.core.process.Daemons;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Parameters;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Evaluates on another machine, with the test examples that the experiment has there. The result is
 * only as trustworthy as that node. One thread at a time.
 */
public final class RemoteEvaluator implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final Duration GLANCE = Duration.ofMillis(100);

  private final PendingAnswers board = new PendingAnswers();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("evaluator-%d"));
  private final NodeLink link;
  private volatile Asked asked = new Asked(-1, new CompletableFuture<>());

  private record Asked(long step, CompletableFuture<Optional<Evaluated>> answer) {}

  /**
   * Dials the node in the background.
   *
   * @param own this process's credentials; empty for plain text, allowed with a node on this
   *     machine only
   * @throws dev.garrison.core.UserException if the node may not be dialled in plain text
   */
  public RemoteEvaluator(NodeAddress node, Optional<Credentials> own, RunSetup run) {
    this(new Dialler(node, own), run, DataOffer.none());
  }

  /** The same with any route, and the files that the node may get. */
  public RemoteEvaluator(Route node, RunSetup run, DataOffer data) {
    this.link =
        new NodeLink(
            node,
            OpenMessage.of(
                run,
                RunUpdates.of(run),
                OpenMessage.newSession(),
                ImmutableSet.of(),
                OneDnn.byDefault(),
                data),
            run.codec().codec(),
            ImmutableMap.of(),
            new WorkerTallies(run.workers().count()),
            Optional.empty(),
            timer,
            new NodeLink.Listener() {
              @Override
              public void changed() {
                lost();
                board.poke();
              }

              @Override
              public void evaluated(Evaluated evaluated) {
                take(evaluated);
              }
            });
    link.dial();
  }

  /**
   * Evaluates and waits for the result.
   *
   * @param step number of the step, which the answer must repeat
   * @param parameters what to evaluate; not closed here
   * @param patience how long to wait for the node and its answer
   * @return empty if the node refuses, does not answer in time, or sends an invalid result
   */
  public Optional<Evaluation> evaluate(long step, Parameters parameters, Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    asked = new Asked(step, new CompletableFuture<>());
    while (!link.askEvaluation(step, parameters)) {
      if (deadline - System.nanoTime() <= 0 || link.refusal().isPresent()) {
        return Optional.empty();
      }
      board.awaitPoke(GLANCE);
      asked = new Asked(step, new CompletableFuture<>());
    }
    long left = Math.max(0, deadline - System.nanoTime());
    return asked
        .answer()
        .completeOnTimeout(Optional.empty(), left, TimeUnit.NANOSECONDS)
        .join()
        .flatMap(answer -> read(step, answer));
  }

  private Optional<Evaluation> read(long step, Evaluated answer) {
    boolean sensible =
        !answer.hasAccuracy() || (answer.getAccuracy() >= 0 && answer.getAccuracy() <= 1);
    if (!answer.getProblem().isEmpty() || !sensible) {
      LOG.warn(
          "{}: no evaluation of step {}: {}",
          link.node(),
          step,
          sensible ? PeerText.clean(answer.getProblem()) : "accuracy " + answer.getAccuracy());
      return Optional.empty();
    }
    return Optional.of(
        new Evaluation(
            answer.getLoss(),
            answer.hasAccuracy()
                ? OptionalDouble.of(answer.getAccuracy())
                : OptionalDouble.empty()));
  }

  private void take(Evaluated evaluated) {
    Asked now = asked;
    if (evaluated.getStep() == now.step()) {
      now.answer().complete(Optional.of(evaluated));
    }
  }

  /** Ends the wait at once when the connection is lost, since the request is lost with it. */
  private void lost() {
    if (!link.isReady()) {
      asked.answer().complete(Optional.empty());
    }
  }

  @Override
  public void close() {
    link.close();
    timer.shutdownNow();
  }
}
