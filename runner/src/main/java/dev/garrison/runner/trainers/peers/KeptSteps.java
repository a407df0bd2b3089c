package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;

/**
 * The steps that nodes have found in a round and will make at its end. No step outlives its round,
 * so a checkpoint needs none. One thread for each node.
 */
final class KeptSteps {
  private final float[][] steps;
  private final boolean[] found;

  KeptSteps(Network network, int dimension) {
    this.steps = new float[network.nodes()][];
    this.found = new boolean[network.nodes()];
    network.computing().forEach(node -> steps[node] = new float[dimension]);
  }

  /** Keeps rate · gradient as a node's step, and returns it. */
  float[] keep(int node, float rate, float[] gradient) {
    Vectors.scale(rate, gradient, steps[node], 0, gradient.length);
    found[node] = true;
    return steps[node];
  }

  /** Adds rate · gradient to a node's step. A slow node that has found none still has none. */
  void extend(int node, float rate, float[] gradient) {
    Vectors.axpy(rate, gradient, steps[node]);
  }

  /**
   * Ends the round.
   *
   * @return the steps by node: zeros for a slow node, null for one without a model. The caller may
   *     change or replace them.
   */
  float[][] take() {
    for (int node = 0; node < steps.length; node++) {
      if (steps[node] != null && !found[node]) {
        Arrays.fill(steps[node], 0);
      }
      found[node] = false;
    }
    return steps;
  }
}
