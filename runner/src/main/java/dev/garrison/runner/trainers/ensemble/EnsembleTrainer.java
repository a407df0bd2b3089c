package dev.garrison.runner.trainers.ensemble;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.Assignments;
import dev.garrison.cluster.TrafficCounts;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ParameterBuffers;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.results.votes.Ensemble;
import dev.garrison.results.votes.PackedModels;
import dev.garrison.results.votes.VoteSize;
import dev.garrison.results.votes.WorkerExperiment;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.Supports;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.trainers.Attendance;
import dev.garrison.runner.trainers.PhaseTimes;
import dev.garrison.runner.trainers.StepListener;
import dev.garrison.runner.trainers.StepReport;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.local.LocalTraining;
import dev.garrison.runner.trainers.parts.LocalTrainer;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Trains one model for each worker, on that worker's examples alone. Nothing passes from one worker
 * to another, so f liars own f votes whatever they do. The run's parameters are the {@link
 * PackedModels}. In one process, to the bit.
 */
@Plugin(
    name = "ensemble",
    summary = "each worker trains a model alone, and the models vote with a certificate",
    paper = "after Cao et al. 2022, FLCert, arXiv 2210.00584")
@Supports({Feature.ENSEMBLE, Feature.WORKER_CLIP})
public final class EnsembleTrainer extends LocalTrainer {

  private final TrainerParts parts;
  private final WorkerRoles roles;
  private final WorkerPlan plan;
  private final Assignments assignments;
  private final Optional<ColludingWorkers> colluders;
  private final List<WorkerModel> models;
  private final int packedLength;
  private final float[] origin;
  private final ParameterBuffers buffers;
  private final LocalTraining training;
  private final List<String> warnings = new ArrayList<>();
  private final Set<Integer> reported = new HashSet<>();

  /** Made on demand, and valid until the next step. */
  private Optional<Parameters> packed = Optional.empty();

  /**
   * Builds the workers.
   *
   * @throws dev.garrison.core.UserException if the configuration is invalid, or would void the
   *     certificate
   */
  public EnsembleTrainer(TrainerParts parts) {
    this.parts = parts;
    if (!parts.config().isGiven(Flags.NB_DECL_BYZ_WORKERS)) {
      throw Flags.NB_DECL_BYZ_WORKERS
          .refusal("missing")
          .withRemedy(
              "say how many workers may be hostile, like --f 2; an ensemble's certificates depend on it");
    }
    roles = parts.config().population();
    Experiment experiment = parts.experiment();
    VoteSize.check(roles.workers(), roles.declared(), experiment.schema().label())
        .ifPresent(warnings::add);
    EnsembleConditions.checkExperiment(parts);
    plan = new WorkerPlan(parts, Participation.of(parts.config()));
    assignments = plan.assignments();
    EnsembleConditions.checkDisjoint(experiment, assignments);
    EnsembleConditions.unprotectedClasses(experiment, assignments, roles.declared())
        .ifPresent(warnings::add);
    if (roles.faulty().size() > roles.declared()) {
      warnings.add(
          "more workers attack than --f %d allows for, so no certificate holds"
              .formatted(roles.declared()));
    }
    warnings.forEach(parts.notes()::warnUntilResume);
    Replica replica = parts.replica();
    packedLength = PackedModels.length(roles.workers(), replica.dimension() + replica.stateSize());
    origin = new float[replica.dimension()];
    colluders = ColludingWorkers.of(parts, plan);
    models = Stream.generate(() -> new WorkerModel(replica)).limit(roles.workers()).toList();
    List<WorkerExperiment> own =
        IntStream.range(0, roles.workers()).mapToObj(this::experimentOf).toList();
    parts.vote(
        new Ensemble(own, replica, roles.declared(), EnsembleConditions.stateCondition(parts)));
    buffers = new ParameterBuffers(packedLength);
    training = plan.training(own);
    saveAs("training", training);
    colluders.ifPresent(some -> saveAs("attack", some.adversary));
    training.reportStatisticsTo((values, id) -> models.get(id).observe(step, values));
  }

  /** Attackers keep the shared scaling, in which their triggers are defined. */
  private WorkerExperiment experimentOf(int id) {
    Experiment shared = parts.experiment();
    return roles.faulty().contains(id)
        ? new WorkerExperiment(shared, shared.schema())
        : WorkerExperiment.fitted(shared, assignments.byWorker().get(id).shard());
  }

  private boolean colludes(int id) {
    return colluders.isPresent() && colluders.get().ids.contains(id);
  }

  /** Each worker draws its own start, as a member would. Colluders share the given one. */
  @Override
  public void initialize(float[] parameters) {
    for (int id = 0; id < models.size(); id++) {
      models
          .get(id)
          .set(
              colludes(id)
                  ? parameters
                  : parts.replica().initialParameters(plan.settings().seed().derive("model", id)));
    }
  }

  @Override
  public void restore(Checkpoint checkpoint, boolean withChanges) {
    if (checkpoint.parameters().dimension() != packedLength) {
      throw new IllegalArgumentException(
          "it holds no ensemble of " + models.size() + " such models");
    }
    for (int id = 0; id < models.size(); id++) {
      WorkerModel model = models.get(id);
      PackedModels.read(checkpoint.parameters(), id, models.size())
          .ifPresentOrElse(model::set, model::fail);
    }
    super.restore(checkpoint, withChanges);
  }

  @Override
  public boolean advance(StepListener listener) {
    long start = beginStep();
    release();
    float rate = plan.learningRate().at(step);
    double[] norms = new double[models.size()];
    Map<Integer, LocalTraining.Done> done = trainAlone(rate, norms);
    long computed = System.nanoTime();
    colluders.ifPresent(some -> some.step(step, rate, models));
    reportFailures();
    long end = System.nanoTime();
    long total = endStep(end);
    return listener.accept(
        new StepReport(
            step,
            honestMean(id -> done.get(id).loss()),
            rate,
            honestMean(id -> norms[id]),
            models.size() - reported.size(),
            Attendance.ALL,
            false,
            0,
            new PhaseTimes(computed - start, end - computed, 0, 0, 0, total),
            ImmutableList.of(),
            TrafficCounts.NONE),
        Map::of);
  }

  /** Makes the step of each worker but the colluders, and fills in the norms of the updates. */
  private Map<Integer, LocalTraining.Done> trainAlone(float rate, double[] norms) {
    Map<Integer, LocalTraining.Done> done =
        training.step(
            step,
            models.stream().map(model -> model.parameters).toArray(float[][]::new),
            (id, parameters, update) -> {
              if (!colludes(id)) {
                colluders.ifPresent(some -> some.see(id, update));
                norms[id] = Math.sqrt(Vectors.squaredDistance(update, origin));
                models.get(id).descend(rate, update);
              }
            });
    done.forEach((id, own) -> {
      if (!own.sends() || own.malformed() || !Double.isFinite(own.loss())) {
        models.get(id).fail();
      }
    });
    return done;
  }

  /** NaN once all honest models have failed, which ends the run as diverged. */
  private double honestMean(IntToDoubleFunction value) {
    Set<Integer> faulty = roles.faulty();
    return IntStream.range(0, models.size())
        .filter(id -> !faulty.contains(id) && !models.get(id).hasFailed())
        .mapToDouble(value)
        .average()
        .orElse(Double.NaN);
  }

  private void reportFailures() {
    for (int id = 0; id < models.size(); id++) {
      if (models.get(id).hasFailed() && reported.add(id)) {
        String text =
            "worker %d is a missing vote: its model diverged, or it stopped answering"
                .formatted(id);
        parts.notes().report(text);
      }
    }
  }

  @Override
  public Parameters parameters() {
    if (packed.isEmpty()) {
      try (ParameterBuffers.Filling filling = buffers.take()) {
        IntStream.range(0, models.size()).forEach(id -> models.get(id).writeTo(filling, id));
        packed = Optional.of(filling.finish());
      }
    }
    return packed.get();
  }

  private void release() {
    packed.ifPresent(Parameters::close);
    packed = Optional.empty();
  }

  @Override
  protected WorkerPlan plan() {
    return plan;
  }

  @Override
  public Assignments assignments() {
    return assignments;
  }

  @Override
  public List<String> attackRemarks() {
    return plan.attackRemarks(colluders.map(some -> some.adversary), Optional.empty(), id -> step);
  }

  @Override
  public ImmutableList<String> warnings() {
    ImmutableList.Builder<String> all = ImmutableList.<String>builder().addAll(warnings);
    plan.repeatsWarning().ifPresent(all::add);
    if (plan.delays()) {
      all.add("the attack's delay is ignored: no worker of an ensemble waits for another");
    }
    return all.build();
  }

  @Override
  public void close() {
    training.close();
    release();
    buffers.close();
  }
}
