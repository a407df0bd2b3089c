package dev.garrison.aggregators.asynchronous;

import com.google.common.collect.EvictingQueue;
import com.google.common.primitives.Floats;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.Collections;

/** What {@link Kardam} remembers of one worker. One thread at a time. */
final class GradientHistory implements TypedStateful {
  private static final int KEPT = 25;

  private record Progress(float moved, int staleness, boolean idle) {}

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
  public State save() {
    return new State()
        .putVector("gradient", gradient.clone())
        .putVector("parameters", parameters.clone())
        .putValue("ratios", Floats.toArray(ratios))
        .putValue("progress", new Progress(moved, staleness, idle));
  }

  @Override
  public void load(State state) {
    gradient = state.vector("gradient").clone();
    parameters = state.vector("parameters").clone();
    ratios.clear();
    ratios.addAll(Floats.asList(state.value("ratios", float[].class)));
    Progress progress = state.value("progress", Progress.class);
    moved = progress.moved();
    staleness = progress.staleness();
    idle = progress.idle();
  }

  /** Copies into an array, or into a new one if that has another length. */
  static float[] copy(float[] from, float[] into) {
    float[] copy = Vectors.sized(into, from.length);
    System.arraycopy(from, 0, copy, 0, from.length);
    return copy;
  }
}
