package dev.garrison.cluster;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.update.SiteTraining;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.List;
import java.util.OptionalInt;

/** Gives each rehearsed site the batch size and the local steps of its {@link SiteTraining}. */
record UnequalComputing(
    ImmutableMap<Integer, Work> byWorker, ImmutableMap<Integer, ComputeSlots> byBatchSize)
    implements Computing {
  record Work(int batchSize, OptionalInt steps) {
    static Work of(SiteTraining site, int rows, int usualBatch) {
      int batch =
          site.batchSize().isPresent() ? Math.min(site.batchSize().getAsInt(), rows) : usualBatch;
      return new Work(
          batch,
          site.epochs().stream()
              .mapToInt(epochs -> (int) Math.ceil(epochs * rows / batch))
              .findAny());
    }
  }

  /** Returns plain {@link ComputeSlots} unless the registry provides settings for each site. */
  static Computing of(
      PluginRegistry registry,
      Experiment experiment,
      Replica replica,
      WorkerSettings settings,
      Codec codec,
      int slots) {
    List<SiteTraining> sites = SiteTraining.in(registry);
    // Private sites differ only in their stages
    if (sites.isEmpty() || UpdateSpec.in(registry).flatMap(UpdateSpec::privacy).isPresent()) {
      return new ComputeSlots(slots, replica, experiment, codec);
    }
    ImmutableMap<Integer, Work> works =
        ImmutableMap.copyOf(
            Maps.transformEntries(
                Assignments.of(experiment, settings).byWorker(),
                (id, own) -> Work.of(sites.get(id), own.shard().length, experiment.batchSize())));
    Multiset<Integer> sizes =
        ImmutableMultiset.copyOf(works.values().stream().map(Work::batchSize).toList());
    return new UnequalComputing(
        works,
        Maps.toMap(
            sizes.elementSet(),
            size ->
                new ComputeSlots(
                    Math.min(slots, sizes.count(size)), replica, experiment, codec, size)));
  }

  @Override
  public WorkerOutcome compute(
      LogicalWorker worker, long step, LocalWork work, Parameters parameters, Payload row) {
    Work own = byWorker.get(worker.id());
    LocalWork adjusted =
        new LocalWork(own.steps().orElse(work.steps()), work.rate(), work.shift(), work.momentum());
    return byBatchSize.get(own.batchSize()).compute(worker, step, adjusted, parameters, row);
  }

  @Override
  public boolean isOneMachine() {
    return false;
  }

  @Override
  public void close() {
    byBatchSize.values().forEach(ComputeSlots::close);
  }
}
