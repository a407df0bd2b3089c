package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.Weights;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.ModelState;
import dev.garrison.runner.trainers.parts.ServerGradient;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import java.util.Optional;

/**
 * The third phase of a parameter server: the model, and what is as large as the model.
 *
 * @param state the model's running averages, if it has any
 * @param memoryWarning present if the run may not fit into memory
 */
record AllocatedServer(
    Replica replica,
    Optional<SparseRows> sparse,
    Optional<ModelState> state,
    Optional<String> memoryWarning,
    Optional<ServerGradient> serverGradient) {

  /** Builds the model, shows it to the adversary, and checks that the run fits into memory. */
  static AllocatedServer allocate(
      TrainerParts parts, CheckedServer checked, PlannedServer planned) {
    WorkerPlan plan = planned.plan();
    Experiment experiment = parts.experiment();
    Replica replica = parts.replica();
    parts
        .colludersModel()
        .attach(
            replica,
            plan.settings().seed(),
            plan.update(),
            plan.learningRate()::at,
            () -> plan.assignments().ofColluders(experiment));
    planned.adversary().ifPresent(colluders -> colluders.know(parts.colludersModel()));

    Optional<SparseRows> sparse =
        checked.codec().codec() instanceof SparseCodec codec
            ? Optional.of(new SparseRows(codec, parts, planned.defence()))
            : Optional.empty();
    Weights stateWeights = experiment instanceof Federated ? Weights.equal() : planned.weights();
    Optional<ModelState> state = ModelState.of(parts, checked.cohort(), stateWeights);
    Optional<String> memoryWarning =
        MemoryNeed.of(
                parts.sending(),
                experiment,
                replica,
                plan.settings(),
                plan.update(),
                checked.codec().codec(),
                parts.transport().lanes(),
                plan.optimizer().slots().size(),
                WorkerAttacks.keptByAll(parts, plan.settings()),
                planned.defence().pipeline())
            .check();
    return new AllocatedServer(replica, sparse, state, memoryWarning, ServerGradient.of(parts));
  }
}
