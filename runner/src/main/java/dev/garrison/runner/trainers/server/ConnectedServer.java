package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.SharedSetup;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.pools.RestoringPool;
import dev.garrison.cluster.update.SiteTraining;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.transport.InProcess;
import dev.garrison.runner.transport.TransportRun;

/**
 * A parameter server's connection to its workers.
 *
 * @param run what the transport knows of the run
 * @param pool the transport's own pool, without any wrapper
 */
record ConnectedServer(TransportRun run, WorkerPool pool) {

  /**
   * Opens the transport, which starts the workers or connects to them.
   *
   * @param space as {@link RowPlacement} chose it
   */
  static ConnectedServer connect(
      TrainerParts parts, ChosenCodec codec, WorkerPlan plan, Defence defence, RowSpace space) {
    RunSetup setup = setup(parts, codec, plan.settings());
    TransportRun run =
        new TransportRun(
            SiteTraining.provide(
                parts.config().data().siteTraining(), plan.update().providedBy(parts.registry())),
            parts.experiment(),
            parts.replica(),
            setup,
            defence.minimum(),
            parts.stop()::isAsked);
    WorkerPool pool =
        parts.transport() instanceof InProcess here && !space.isHeap()
            ? here.openOnDevice(run)
            : parts.transport().open(run);
    if (pool instanceof RestoringPool remote) {
      remote.declareByzantine(parts.sending().population().declared());
      declareAttacks(remote, parts, plan.settings());
    }
    return new ConnectedServer(run, pool);
  }

  private static RunSetup setup(TrainerParts parts, ChosenCodec codec, WorkerSettings settings) {
    Experiment experiment = parts.experiment();
    Replica replica = parts.replica();
    SharedSetup shared =
        new SharedSetup(
            experiment.fingerprint(),
            ImmutableMap.<String, String>builder()
                .putAll(SharedSetup.plugins(parts.registry()))
                .putAll(parts.modelIdentity())
                .buildOrThrow(),
            experiment.modelFile());
    return new RunSetup(
        parts.sending().experiment(),
        parts.options(),
        settings,
        replica.dimension(),
        replica.stateSize(),
        codec,
        shared);
  }

  /** Tells a pool of the local attacks, since they decide which state it can restore. */
  private static void declareAttacks(
      RestoringPool remote, TrainerParts parts, WorkerSettings settings) {
    for (int worker = 0; worker < settings.count(); worker++) {
      WorkerAttacks attacks = WorkerAttacks.of(parts, settings, worker);
      if (!attacks.types().isEmpty()) {
        remote.declareAttacks(worker, attacks.types(), attacks.keptVectors());
      }
    }
  }
}
