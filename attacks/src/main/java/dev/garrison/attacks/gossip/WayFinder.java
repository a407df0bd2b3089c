package dev.garrison.attacks.gossip;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.attacks.LineSearch;
import dev.garrison.attacks.PeerView;
import java.util.Arrays;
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
    pulls(view, undisturbed);
    Vectors.axpy(1, view.own(), undisturbed);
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

  /** Σ W_ij(x_j − x) over the victim's honest neighbours: how they move it. */
  static void pulls(PeerView view, float[] out) {
    Arrays.fill(out, 0);
    float[] own = view.own();
    for (int j : view.honestNeighbours().asList()) {
      pull((float) view.weights().of(view.victim(), j), view.models()[j], own, out);
    }
  }

  private static void pull(float weight, float[] other, float[] own, float[] out) {
    for (int k = 0; k < out.length; k++) {
      out[k] += weight * (other[k] - own[k]);
    }
  }

  private static void write(
      PeerView view, IntToDoubleFunction direction, double c, float[] message) {
    for (int k = 0; k < message.length; k++) {
      message[k] = (float) (view.own()[k] + c * direction.applyAsDouble(k));
    }
  }
}
