package dev.garrison.cluster.update;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One worker's transforms, with what they keep between steps. One thread at a time. */
public final class Transforms implements Stateful {
  private static final Row NOTHING = Row.of(new float[0]);

  private final int worker;
  private final RowSpace space;
  private final ImmutableMap<String, Transform> stages;
  private final Map<String, RandomSource> random = new HashMap<>();
  private final Map<String, Row> memories = new HashMap<>();

  /** Whether the memories on a device still hold the zeros that they began with. */
  private boolean unused = true;

  /** Whether a checkpoint may still be reading the memories. */
  private boolean shared;

  /** Begins with memories of zeros on the heap. */
  public Transforms(UpdateSpec spec, Custody custody, int worker, int dimension, Seed run) {
    this(spec, custody, worker, dimension, run, RowSpace.heap());
  }

  /** Begins with memories of zeros in the space in which the updates will lie. */
  public Transforms(
      UpdateSpec spec, Custody custody, int worker, int dimension, Seed run, RowSpace space) {
    this.worker = worker;
    this.space = space;
    stages = spec.transforms();
    stages.forEach((name, stage) ->
        random.put(name, custody.randomFor(stage, run.derive("stage " + name, worker))));
    spec.memories().forEach(name -> memories.put(name, space.take(dimension)));
  }

  /** Whether the result depends on the update alone. */
  public boolean arePure() {
    return memories.isEmpty()
        && stages.values().stream().allMatch(stage -> stage.randomness() == Stage.Randomness.NONE);
  }

  /** Changes the update of a step in place. The memories must lie on the heap. */
  public void apply(long step, float[] update) {
    if (shared) {
      memories.replaceAll((name, memory) -> Row.of(memory.values().clone()));
      shared = false;
    }
    stages.forEach((name, stage) ->
        stage.apply(
            update,
            memories.getOrDefault(name, NOTHING).values(),
            () -> random.get(name).generator(step)));
  }

  /**
   * Changes the updates of several workers on a device, stage by stage.
   *
   * @param workers at least one, of one spec that {@linkplain UpdateSpec#worksOnRows works on rows}
   */
  public static void apply(List<Transforms> workers, Row[] updates) {
    Transforms first = workers.getFirst();
    workers.forEach(own -> own.unused = false);
    first.stages.forEach((name, stage) -> {
      Row[] memories =
          workers.stream().map(own -> own.memories.getOrDefault(name, NOTHING)).toArray(Row[]::new);
      ((RowTransform) stage).apply(first.space, updates, memories);
    });
  }

  @Override
  public Map<String, float[]> state() {
    shared = true;
    return Map.copyOf(Maps.transformValues(memories, this::values));
  }

  /** Reading a device's zeros would make them take its memory. */
  private float[] values(Row memory) {
    return unused && !space.isHeap() ? new float[memory.dimension()] : memory.values();
  }

  /** Continues from saved memories; one that is not finite begins again. */
  @Override
  public void restore(Map<String, float[]> state) {
    shared = true;
    unused = false;
    memories.replaceAll((name, now) -> {
      float[] saved = state.get(name);
      Preconditions.checkArgument(
          saved != null, "worker %s: no %s in the saved state", worker, name);
      Preconditions.checkArgument(
          saved.length == now.dimension(),
          "%s: expected length %s, got %s",
          name,
          now.dimension(),
          saved.length);
      Row restored = Row.of(Vectors.allFinite(saved) ? saved : new float[saved.length]);
      if (space.isHeap()) {
        return restored;
      }
      restored.copyTo(now);
      return now;
    });
  }
}
