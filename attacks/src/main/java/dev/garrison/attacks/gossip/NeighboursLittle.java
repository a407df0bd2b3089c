package dev.garrison.attacks.gossip;

import dev.garrison.aggregators.kernels.Offsets;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.attacks.NormalQuantile;
import dev.garrison.attacks.PeerView;
import dev.garrison.core.Plugin;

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

  @Override
  public void forge(PeerView view, float[] message) {
    float[][] honest = view.honestNeighboursModels();
    RowMeans.mean(honest, message);
    float scale = (float) (z(view) / Math.sqrt(Math.max(1, honest.length - 1)));
    Offsets.addDeviation(honest, scale, message);
  }

  private static double z(PeerView view) {
    int degree = view.graph().degree(view.victim());
    int supporters = (degree + 1) / 2 - (degree - view.honestNeighbours().length());
    return NormalQuantile.of(Math.min(degree - supporters, degree - 0.5) / degree);
  }
}
