package dev.garrison.attacks.gossip;

import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.kernels.Offsets;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.attacks.LineSearch;
import dev.garrison.attacks.PeerView;
import java.util.function.IntToDoubleFunction;

/**
 * How far to go from a victim's model in some direction so that its next model is taken farthest
 * from where it would go without Byzantine neighbours. One thread.
 */
final class WayFinder {
  private static final int EVALUATIONS = 16;

  private WayFinder() {}

  /**
   * Writes x + c·v with the best c found.
   *
   * @param direction v, by coordinate
   */
  static void send(PeerView view, IntToDoubleFunction direction, float[] message) {
    float[] undisturbed = new float[view.dimension()];
    pulled(view, 1, undisturbed);
    float[] next = new float[view.dimension()];
    LineSearch.Best best =
        LineSearch.maximize(
            c -> {
              write(view, direction, c, message);
              view.answer().accept(message, next);
              return Vectors.squaredDistance(next, undisturbed);
            },
            1,
            EVALUATIONS);
    write(view, direction, best.x(), message);
  }

  /** Writes x_i + factor · Σ W_ij (x_j − x_i) over the victim's honest neighbours. */
  static void pulled(PeerView view, float factor, float[] out) {
    Indices ids = view.honestNeighbours();
    float[][] models = new float[ids.length()][];
    float[] weights = new float[ids.length()];
    for (int k = 0; k < models.length; k++) {
      models[k] = view.models()[ids.get(k)];
      weights[k] = (float) view.weights().of(view.victim(), ids.get(k));
    }
    Offsets.add(view.own(), models, weights, factor, 0, out.length, out);
  }

  private static void write(
      PeerView view, IntToDoubleFunction direction, double c, float[] message) {
    for (int k = 0; k < message.length; k++) {
      message[k] = (float) (view.own()[k] + c * direction.applyAsDouble(k));
    }
  }
}
