package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.Attacker;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.update.GradientSource;
import dev.garrison.cluster.update.SiteTraining;
import dev.garrison.cluster.update.Transforms;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Builds the logical workers of a run from plugin names, identically in every process. */
public final class LogicalWorkers {
  private LogicalWorkers() {}

  /**
   * Builds some of the workers that compute.
   *
   * @param registry builds the attacks
   * @param experiment the data
   * @param settings of the whole run
   * @param dimension d
   * @param here selects the workers to build
   * @return by increasing id
   * @throws UserException if the data cannot be divided, or an attack does not fit them
   */
  public static ImmutableList<LogicalWorker> build(
      PluginRegistry registry,
      Experiment experiment,
      WorkerSettings settings,
      int dimension,
      IntPredicate here) {
    return build(registry, experiment, settings, dimension, here, Custody.SIMULATED);
  }

  /**
   * The same for a host that may keep secrets from the server. The workers have the stages that the
   * registry provides, or else those of the settings.
   */
  public static ImmutableList<LogicalWorker> build(
      PluginRegistry registry,
      Experiment experiment,
      WorkerSettings settings,
      int dimension,
      IntPredicate here,
      Custody custody) {
    return build(registry, experiment, settings, dimension, here, custody, RowSpace.heap());
  }

  /** The same for workers whose updates and memories lie in a space. */
  static ImmutableList<LogicalWorker> build(
      PluginRegistry registry,
      Experiment experiment,
      WorkerSettings settings,
      int dimension,
      IntPredicate here,
      Custody custody,
      RowSpace space) {
    ImmutableList.Builder<LogicalWorker> workers = ImmutableList.builder();
    Assignments assignments = Assignments.of(experiment, settings);
    UpdateSpec update =
        UpdateSpec.in(registry)
            .orElseGet(() ->
                UpdateSpec.of(settings.clip(), settings.momentum(), ChosenCodec.FLOAT32.spec()));
    if (update.privacy().isPresent() && !settings.code().isEmpty()) {
      throw new UserException("private gradients do not go with coded rows");
    }
    List<SiteTraining> sites = SiteTraining.in(registry);
    IntFunction<UpdateSpec> updates = id -> sites.isEmpty() ? update : sites.get(id).adjust(update);
    IntFunction<ImmutableList<LogicalWorker.Part>> sources =
        worker ->
            assignments.parts(worker).stream()
                .map(part -> open(updates.apply(worker), custody, experiment, part))
                .collect(ImmutableList.toImmutableList());
    long run = ClientMemory.newRun();
    for (int id = 0; id < settings.count(); id++) {
      if (here.test(id) && !settings.silent().contains(id)) {
        workers.add(
            new LogicalWorker(
                id,
                settings.count(),
                new ClientMemory(run, id),
                sources,
                new Transforms(update, custody, id, dimension, settings.seed(), space),
                attacks(registry, experiment, settings, id),
                experiment.model().stateDecay(),
                settings.seed()));
      }
    }
    return workers.build();
  }

  private static LogicalWorker.Part open(
      UpdateSpec update, Custody custody, Experiment experiment, Assignments.Part part) {
    Assignment own = part.batch();
    return new LogicalWorker.Part(
        new GradientSource(update, custody, experiment, own.shard(), own.batches(), own.draws()),
        part.weight());
  }

  private static List<LogicalWorker.TimedAttack> attacks(
      PluginRegistry registry, Experiment experiment, WorkerSettings settings, int id) {
    Seed seed = settings.seed().derive("worker", id);
    List<LogicalWorker.TimedAttack> attacks = new ArrayList<>();
    BiConsumer<PluginSpec, IntPredicate> add =
        (spec, attacking) -> {
          int[] fellows = IntStream.range(0, settings.count()).filter(attacking).toArray();
          Attacker place = new Attacker(Arrays.binarySearch(fellows, id), fellows.length);
          LocalAttack attack =
              LocalAttacks.create(
                  registry, spec, experiment, seed.derive("attack", attacks.size()), place);
          attacks.add(new LogicalWorker.TimedAttack(attack, AttackWindow.of(registry, spec)));
        };
    Optional<PluginSpec> own = experiment.attackOn(id);
    own.ifPresent(spec -> add.accept(spec, other -> experiment.attackOn(other).equals(own)));
    if (settings.attacked().contains(id)) {
      settings.localAttack().ifPresent(spec -> add.accept(spec, settings.attacked()::contains));
    }
    return attacks;
  }
}
