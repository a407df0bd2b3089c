package dev.garrison.cluster.update;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import java.util.HashMap;
import java.util.Map;

/** One worker's transforms, with what they keep between steps. One thread at a time. */
public final class Transforms implements Stateful {
  private static final float[] NOTHING = {};

  private final int worker;
  private final ImmutableMap<String, Transform> stages;
  private final Map<String, RandomSource> random = new HashMap<>();
  private final Map<String, float[]> memories = new HashMap<>();

  /** Whether a checkpoint may still be reading the memories. */
  private boolean shared;

  /** Begins with memories of zeros. */
  public Transforms(UpdateSpec spec, Custody custody, int worker, int dimension, Seed run) {
    this.worker = worker;
    stages = spec.transforms();
    stages.forEach((name, stage) ->
        random.put(name, custody.randomFor(stage, run.derive("stage " + name, worker))));
    spec.memories().forEach(name -> memories.put(name, new float[dimension]));
  }

  /** Whether the result depends on the update alone. */
  public boolean arePure() {
    return memories.isEmpty()
        && stages.values().stream().allMatch(stage -> stage.randomness() == Stage.Randomness.NONE);
  }

  /** Changes the update of a step in place. */
  public void apply(long step, float[] update) {
    if (shared) {
      memories.replaceAll((name, values) -> values.clone());
      shared = false;
    }
    stages.forEach((name, stage) ->
        stage.apply(
            update, memories.getOrDefault(name, NOTHING), () -> random.get(name).generator(step)));
  }

  @Override
  public Map<String, float[]> state() {
    shared = true;
    return Map.copyOf(memories);
  }

  /** Continues from saved memories; one that is not finite begins again. */
  @Override
  public void restore(Map<String, float[]> state) {
    shared = true;
    memories.replaceAll((name, now) -> {
      float[] saved = state.get(name);
      Preconditions.checkArgument(
          saved != null, "worker %s: no %s in the saved state", worker, name);
      Preconditions.checkArgument(
          saved.length == now.length,
          "%s: expected length %s, got %s",
          name,
          now.length,
          saved.length);
      return Vectors.allFinite(saved) ? saved : new float[saved.length];
    });
  }
}
