package dev.garrison.aggregators.asynchronous;

import com.google.common.collect.EvictingQueue;
import com.google.common.primitives.Floats;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Stateful;
import java.util.Collections;
import java.util.Map;

/** What {@link Kardam} remembers of one worker. One thread at a time. */
final class GradientHistory implements Stateful {
  private static final int KEPT = 25;

  private final EvictingQueue<Float> ratios = EvictingQueue.create(KEPT);
  private float[] gradient = {};
  private float[] parameters = {};

  /** Distance from the parameters of {@link #gradient} to those that the worker has now. */
  private float moved;

  private int staleness;
  private boolean idle = true;

  /** An idle worker takes up the server's parameters; those of a busy one grow older. */
  void beginStep(float[] server) {
    staleness = idle ? 0 : staleness + 1;
    if (idle) {
      moved =
          parameters.length == 0
              ? 0
              : (float) Math.sqrt(Vectors.squaredDistance(server, parameters));
      parameters = copy(server, parameters);
      idle = false;
    }
  }

  /** Notes the worker's next gradient. */
  void add(float[] next) {
    if (moved > 0) {
      float ratio = (float) Math.sqrt(Vectors.squaredDistance(next, gradient)) / moved;
      ratios.add(Float.isNaN(ratio) ? Float.POSITIVE_INFINITY : ratio);
    }
    gradient = copy(next, gradient);
    idle = true;
  }

  /** The empirical Lipschitz coefficient; infinite until there is one. */
  float coefficient() {
    return ratios.isEmpty() ? Float.POSITIVE_INFINITY : Collections.max(ratios);
  }

  float[] parameters() {
    return parameters;
  }

  int staleness() {
    return staleness;
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of(
        "gradient",
        gradient.clone(),
        "parameters",
        parameters.clone(),
        "ratios",
        Floats.toArray(ratios),
        "progress",
        new float[] {moved, (float) staleness, idle ? 1 : 0});
  }

  @Override
  public void restore(Map<String, float[]> state) {
    gradient = saved(state, "gradient");
    parameters = saved(state, "parameters");
    ratios.clear();
    ratios.addAll(Floats.asList(saved(state, "ratios")));
    float[] progress = saved(state, "progress");
    moved = progress[0];
    staleness = (int) progress[1];
    idle = progress[2] == 1;
  }

  /** Copies into an array, or into a new one if that has another length. */
  static float[] copy(float[] from, float[] into) {
    float[] copy = Vectors.sized(into, from.length);
    System.arraycopy(from, 0, copy, 0, from.length);
    return copy;
  }

  static float[] saved(Map<String, float[]> state, String name) {
    if (!state.containsKey(name)) {
      throw new IllegalArgumentException("kardam: state has no \"" + name + "\"");
    }
    return state.get(name).clone();
  }
}
