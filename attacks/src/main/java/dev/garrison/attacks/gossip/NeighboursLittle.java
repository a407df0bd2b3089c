package dev.garrison.attacks.gossip;

import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.attacks.NormalQuantile;
import dev.garrison.attacks.PeerView;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/**
 * "A little is enough" in a graph: sends a node μ + z·σ, the mean and the sample deviation of its
 * honest neighbours' models. For a node with D neighbours, b of them Byzantine, z = Φ⁻¹((D − s)/D)
 * with s = ⌊(D + 1)/2⌋ − b; the argument stays half a neighbour inside (0, 1). One call at a time.
 */
@Plugin(
    name = "neighbours-little",
    summary = "without a server: the mean of a node's honest neighbours plus z deviations",
    paper = "Wu, Chen, Ling 2023, IOS, IEEE Transactions on Signal Processing")
public final class NeighboursLittle implements NeighbourhoodAttack {
  private float[] squares = {};

  @Override
  public void forge(PeerView view, float[] message) {
    float[][] honest = view.honestNeighboursModels();
    RowMeans.mean(honest, message);
    squares = squares.length == message.length ? squares : new float[message.length];
    Arrays.fill(squares, 0);
    for (float[] model : honest) {
      addSquares(model, message, squares);
    }
    float scale = (float) (z(view) / Math.sqrt(Math.max(1, honest.length - 1)));
    for (int k = 0; k < message.length; k++) {
      message[k] += scale * (float) Math.sqrt(squares[k]);
    }
  }

  private static void addSquares(float[] model, float[] mean, float[] sums) {
    for (int k = 0; k < sums.length; k++) {
      float off = model[k] - mean[k];
      sums[k] += off * off;
    }
  }

  private static double z(PeerView view) {
    int degree = view.graph().degree(view.victim());
    int supporters = (degree + 1) / 2 - (degree - view.honestNeighbours().length());
    return NormalQuantile.of(Math.min(degree - supporters, degree - 0.5) / degree);
  }
}
