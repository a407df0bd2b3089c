package dev.garrison.runner.transport;

import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.core.PluginKind;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Sends the parameters to the workers of a run and returns their proposals. A plugin: its
 * constructor takes the {@link RunConfig} and refuses a run that it does not support, before any
 * data are read. One thread.
 */
public interface Transport {
  /** Transports as plugins. */
  PluginKind<Transport> KIND = PluginKind.of("transport", Transport.class);

  /**
   * Opens the pool of workers. They may become ready later, see {@link WorkerPool#awaitReady}.
   *
   * @return closed by the caller, before the replica of the run
   * @throws dev.garrison.core.UserException if the workers are not available
   */
  WorkerPool open(TransportRun run);

  /**
   * The evaluator of the model.
   *
   * @param here evaluates in this process; closed by the caller
   * @return closed by the caller; {@code here} if the transport has no other evaluator
   */
  default Evaluator evaluator(TransportRun run, Evaluator here) {
    return here;
  }

  /**
   * Connects this process, a node of a run without a server, with its neighbours.
   *
   * @return closed by the caller
   * @throws dev.garrison.core.UserException if this transport cannot, or the node's address is not
   *     to be had
   */
  default Neighbours neighbours(PeerRun run) {
    throw HostFlags.TRANSPORT.refusal("does not connect nodes without a server; take grpc");
  }

  /**
   * The number of gradients that this process computes in parallel; 0 if the workers run elsewhere.
   */
  default int lanes() {
    return 0;
  }

  /**
   * The run has its state, and is about to wait for its workers.
   *
   * @param step updates made so far
   */
  default void begin(long step) {}

  /**
   * Called after {@link #begin}, before the run waits for its workers.
   *
   * @param folder creates and locks the run's folder, if it has one, for a transport that records
   *     the wait
   */
  default void beforeWaiting(Supplier<Optional<Path>> folder) {}

  /**
   * Called last after {@link #beforeWaiting}, however the run ends, with the reason if it failed.
   */
  default void ended(Optional<String> failure) {}

  /** The run's folder is ready for the transport's own files. */
  default void recordIn(Path dir) {}

  /** Tells where to add to the run's outcome, before {@link #open}. */
  @Internal
  default void reportTo(RunNotes notes) {}

  /**
   * Further scores that the workers have reported, if the latest evaluation was of this step. Any
   * thread.
   */
  default Map<String, Double> reportedScores(long step) {
    return Map.of();
  }

  /**
   * Hands the run's result to the workers that keep it, before {@link #complete}.
   *
   * @param step that made the model
   * @param model not closed here
   */
  default void deliver(long step, Parameters model) {}

  /**
   * The run has made its last step and written its results. Not called after a stop or a failure.
   */
  default void complete() {}

  /**
   * Called instead of {@link #complete} if the run did not do its work, as when it skipped most
   * steps. Unless overridden, it calls that method.
   *
   * @param why the reason, in one line
   */
  default void completeDegraded(String why) {
    complete();
  }
}
