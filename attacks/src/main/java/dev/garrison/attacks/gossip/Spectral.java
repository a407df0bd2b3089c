package dev.garrison.attacks.gossip;

import dev.garrison.aggregators.algorithms.SymmetricEigen;
import dev.garrison.aggregators.gossip.PeerGraph;
import dev.garrison.aggregators.kernels.Ranks;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.attacks.PeerView;
import dev.garrison.core.Plugin;
import java.util.stream.IntStream;

/**
 * Drives the halves of a graph apart along its narrowest place: to node i goes x + c·φ_i Σ_j φ_j
 * x_j, φ the eigenvector of the second least eigenvalue of the honest graph's Laplacian, c the most
 * harmful that a search finds. One call at a time.
 *
 * <p>Differences: The authors' code tries multiples of one sign, and takes the one that gives the
 * node the longest model. This attack tries both signs, and takes the one that moves the node
 * farthest from where its honest neighbours would lead it.
 */
@Plugin(
    name = "spectral",
    summary = "without a server: drives the parts of the graph apart where it is narrowest",
    paper = "Gaucher, Dieuleveut, Hendrikx 2025, Byzantine-Robust Gossip, ICML")
public final class Spectral implements NeighbourhoodAttack {
  private PeerGraph known;
  private double[] parts = {};

  @Override
  public void forge(PeerView view, float[] message) {
    if (!view.graph().equals(known)) {
      known = view.graph();
      parts = parts(view);
    }
    double[] sum = new double[message.length];
    for (int j = 0; j < parts.length; j++) {
      float[] model = view.models()[j];
      for (int k = 0; model != null && k < sum.length; k++) {
        sum[k] += parts[j] * model[k];
      }
    }
    WayFinder.send(view, k -> parts[view.victim()] * sum[k], message);
  }

  /** φ by node; 0 for Byzantine ones. */
  private static double[] parts(PeerView view) {
    int[] honest = honest(view);
    double[][] laplacian = new double[honest.length][honest.length];
    for (int a = 0; a < honest.length; a++) {
      for (int b = 0; b < honest.length; b++) {
        if (view.graph().neighbours().get(honest[a]).contains(honest[b])) {
          laplacian[a][b] = -1;
          laplacian[a][a]++;
        }
      }
    }
    SymmetricEigen solved = new SymmetricEigen(laplacian);
    int[] order = Ranks.ascending(honest.length, solved::value);
    double[] vector = solved.vector(order[Math.min(1, honest.length - 1)]);
    double[] parts = new double[view.graph().nodes()];
    for (int a = 0; a < honest.length; a++) {
      parts[honest[a]] = vector[a];
    }
    return parts;
  }

  private static int[] honest(PeerView view) {
    return IntStream.range(0, view.graph().nodes())
        .filter(node -> !view.byzantine().contains(node))
        .toArray();
  }
}
