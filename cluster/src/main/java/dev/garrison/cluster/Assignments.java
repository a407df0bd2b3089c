package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.ImmutableIntArray;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ShardedDataset;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.experiments.sites.SitePartition;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Assigns the training examples of a run to its workers, identically in every process. The settings
 * say whether attackers hold copies or parts of their own. If they say neither, a worker whose rows
 * a colluding adversary forges gets none, since its examples would be lost to training. Immutable.
 */
public final class Assignments {
  private final Dataset data;
  private final WorkerSettings settings;
  private final ImmutableSortedMap<Integer, Assignment> byWorker;

  /** The examples that silent workers hold, by worker. They are not held out. */
  private final Map<Integer, int[]> idle;

  private Assignments(
      Dataset data,
      WorkerSettings settings,
      ImmutableSortedMap<Integer, Assignment> byWorker,
      Map<Integer, int[]> idle) {
    this.data = data;
    this.idle = idle;
    this.settings = settings;
    this.byWorker = byWorker;
  }

  /**
   * A part of a worker's proposal.
   *
   * @param batch whose gradient it is
   * @param weight that it has
   */
  record Part(Assignment batch, double weight) {}

  /** What the proposal of a worker that computes is the sum of. */
  ImmutableList<Part> parts(int worker) {
    if (settings.code().isEmpty()) {
      return ImmutableList.of(new Part(byWorker.get(worker), 1));
    }
    ImmutableList.Builder<Part> parts = ImmutableList.builder();
    for (int a = 0; a < settings.code().length(); a++) {
      Assignment batch = byWorker.get((worker + a) % settings.count());
      parts.add(new Part(batch, settings.code().get(a)));
    }
    return parts.build();
  }

  /**
   * Assigns the training examples.
   *
   * @throws UserException if they cannot be divided among the workers
   */
  public static Assignments of(Experiment experiment, WorkerSettings settings) {
    if (experiment.train().access() == ExampleAccess.STREAMED
        && !(settings.batches().isEmpty() && settings.code().isEmpty())) {
      throw UserException.option("assignment", "needs other workers' shards; leave it out");
    }
    if (!settings.copying().isEmpty()) {
      return withCopies(experiment, settings);
    }
    return settings.batches().isEmpty()
        ? distinct(experiment, settings)
        : shared(experiment, settings);
  }

  /**
   * Assigns to each batch a part of the examples, and seeds of its own, so that every worker
   * computes the same gradient for it.
   */
  private static Assignments shared(Experiment experiment, WorkerSettings settings) {
    int count = settings.batches().stream().max().orElseThrow() + 1;
    int[][] shards = shards(experiment, settings, count);
    ImmutableSortedMap.Builder<Integer, Assignment> all = ImmutableSortedMap.naturalOrder();
    for (int id = 0; id < settings.count(); id++) {
      if (!settings.silent().contains(id)) {
        int batch = settings.batches().get(id);
        Seed seed = settings.seed().derive("batch", batch);
        all.put(
            id, new Assignment(id, shards[batch], seed.derive("batches"), seed.derive("draws")));
      }
    }
    return new Assignments(experiment.train(), settings, all.buildOrThrow(), Map.of());
  }

  /** With a code, the batches of silent workers are part of others' proposals. */
  private static Assignments distinct(Experiment experiment, WorkerSettings settings) {
    ImmutableSet<Integer> without =
        settings.code().isEmpty() ? settings.silent() : ImmutableSet.of();
    // A site keeps its own examples, whoever else is silent
    boolean bySeat =
        settings.silentKeepShards()
            || experiment.train().access() == ExampleAccess.STREAMED
            || (experiment.partition() instanceof SitePartition sites
                && sites.sizes().length() == settings.count())
            || (experiment instanceof PythonExperiment python
                && python.hasDataSetForEach(settings.count()));
    int[][] shards = shards(experiment, settings, settings.count() - (bySeat ? 0 : without.size()));
    ImmutableSortedMap.Builder<Integer, Assignment> all = ImmutableSortedMap.naturalOrder();
    int next = 0;
    for (int id = 0; id < settings.count(); id++) {
      if (!without.contains(id)) {
        all.put(id, assignment(settings, id, shards[bySeat ? id : next++]));
      }
    }
    return new Assignments(
        experiment.train(),
        settings,
        all.buildOrThrow(),
        bySeat ? Maps.toMap(without, id -> shards[id]) : Map.of());
  }

  private static Assignments withCopies(Experiment experiment, WorkerSettings settings) {
    int[][] shards = shardsWithCopies(experiment, settings);
    ImmutableSortedMap.Builder<Integer, Assignment> all = ImmutableSortedMap.naturalOrder();
    for (int id = 0; id < settings.count(); id++) {
      if (!settings.silent().contains(id)) {
        all.put(id, assignment(settings, id, shards[id]));
      }
    }
    return new Assignments(
        experiment.train(),
        settings,
        all.buildOrThrow(),
        Maps.toMap(settings.silent(), id -> shards[id]));
  }

  /**
   * Returns every worker's examples by id; neither the attack nor its absence changes them. A copy
   * is of one worker's whole shard. A sample of all examples would put its holder in the centre of
   * the others, and so flatter rules like Krum in a run without an attack.
   */
  private static int[][] shardsWithCopies(Experiment experiment, WorkerSettings settings) {
    int copies = settings.copying().size();
    int[][] parts = shards(experiment, settings, settings.count() - copies);
    int first = settings.seed().derive("copies").random().nextInt(parts.length);
    int[][] shards = new int[settings.count()][];
    int copied = 0;
    for (int id = 0; id < settings.count(); id++) {
      if (settings.copying().contains(id)) {
        // The originals are far apart, since neighbours have similar classes in a sorted partition
        long original = first + (long) copied * parts.length / copies;
        shards[id] = parts[(int) (original % parts.length)].clone();
        copied++;
      } else {
        shards[id] = parts[id - copied];
      }
    }
    return shards;
  }

  private static Assignment assignment(WorkerSettings settings, int id, int[] shard) {
    Seed seed = settings.seed().derive("worker", id);
    return new Assignment(id, shard, seed.derive("batches"), seed.derive("draws"));
  }

  private static int[][] shards(Experiment experiment, WorkerSettings settings, int parts) {
    try {
      return experiment
          .partition()
          .assign(experiment.train(), parts, settings.seed().derive("partition"));
    } catch (IllegalArgumentException e) {
      throw UserException.option("experiment", e.getMessage()).because(e);
    }
  }

  /** The assignments by worker; a worker that is silent has none, unless there is a code. */
  public ImmutableSortedMap<Integer, Assignment> byWorker() {
    return byWorker;
  }

  /**
   * The examples that each worker knows if it colludes. One without an assignment has those of a
   * run in which all are honest, but none that this run holds out, or else its copies.
   */
  @Internal
  public IntFunction<int[]> ofColluders(Experiment experiment) {
    if (!settings.copying().isEmpty()) {
      int[][] withCopies = shardsWithCopies(experiment, settings);
      return id -> withCopies[id];
    }
    ImmutableIntArray batches = settings.batches();
    int[][] shards =
        shards(experiment, settings, batches.stream().max().orElse(settings.count() - 1) + 1);
    if (experiment.partition().holdsOut()) {
      BitSet used = used();
      Arrays.setAll(
          shards,
          part -> {
            int[] kept = IntStream.of(shards[part]).filter(used::get).toArray();
            return kept.length > 0 ? kept : byWorker.firstEntry().getValue().shard();
          });
    }
    return id -> shards[batches.isEmpty() ? id : batches.get(id)];
  }

  /** Returns these assignments without those of the workers that hold only copies. */
  @Internal
  public Assignments withoutCopies() {
    Predicate<Integer> isOriginal = id -> !settings.copying().contains(id);
    return new Assignments(
        data,
        settings,
        ImmutableSortedMap.copyOf(Maps.filterKeys(byWorker, isOriginal::test)),
        Maps.filterKeys(idle, isOriginal::test));
  }

  /** Returns these assignments as if silent workers held no examples. */
  @Internal
  public Assignments withoutSilent() {
    return new Assignments(data, settings, byWorker, Map.of());
  }

  /** Returns the number of examples of each worker that holds any, also of a silent one. */
  @Internal
  public ImmutableSortedMap<Integer, Integer> sizes() {
    ImmutableSortedMap.Builder<Integer, Integer> sizes = ImmutableSortedMap.naturalOrder();
    byWorker.forEach((id, assignment) -> sizes.put(id, size(assignment)));
    idle.forEach((id, shard) -> sizes.put(id, ShardedDataset.examples(data, shard)));
    return sizes.buildOrThrow();
  }

  private int size(Assignment assignment) {
    return ShardedDataset.examples(data, assignment.shard());
  }

  private BitSet used() {
    BitSet used = new BitSet();
    byWorker.values().forEach(assignment -> IntStream.of(assignment.shard()).forEach(used::set));
    idle.values().forEach(shard -> IntStream.of(shard).forEach(used::set));
    return used;
  }

  /** Number of assigned examples; one that two workers have counts twice. */
  public long examples() {
    return byWorker.values().stream().mapToLong(this::size).sum();
  }

  /**
   * The number of examples of each of the n workers, by id. One that holds none gets the average of
   * the others, rounded up, so that its weight does not give it away.
   */
  public long[] weights() {
    long average = (examples() + byWorker.size() - 1) / byWorker.size();
    long[] weights = new long[settings.count()];
    Arrays.fill(weights, average);
    sizes().forEach((id, size) -> weights[id] = size);
    return weights;
  }

  /** The training examples that no worker has; empty if there are none. */
  public Optional<Dataset> unused(Dataset train) {
    BitSet unused = used();
    unused.flip(0, train.size());
    return unused.isEmpty()
        ? Optional.empty()
        : Optional.of(PythonExperiment.forValidation(train).subset(unused.stream().toArray()));
  }
}
