package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.Offsets;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The weighted means of all neighbourhoods, and the mean of those, in one pass over the models. All
 * nodes mix a block of columns while it is in the cache. The bits are those of mixing node by node.
 * One thread.
 */
final class TiledGossip {
  private final boolean allHonest;
  private final int[][] neighbours;
  private final float[][] weights;
  private float[] mean = {};

  TiledGossip(Network network) {
    allHonest = network.counted().count() == network.nodes();
    neighbours = new int[network.nodes()][];
    weights = new float[network.nodes()][];
    for (int node = 0; node < neighbours.length; node++) {
      neighbours[node] = network.neighbours(node);
      weights[node] = new float[neighbours[node].length];
      for (int k = 0; k < weights[node].length; k++) {
        weights[node][k] = (float) network.weights().of(node, neighbours[node][k]);
      }
    }
  }

  /**
   * Mixes, if all nodes are honest and heard, and all values stay finite.
   *
   * @param models by node, length d; not modified
   * @param sent as they arrive; null for those that send nothing
   * @param next gets the next models; arbitrary if the result is empty
   * @return their mean, valid until the next call; empty if the nodes have to mix one by one
   */
  Optional<float[]> mix(float[][] models, float[][] sent, float[][] next) {
    if (!allHonest || Arrays.stream(sent).anyMatch(Objects::isNull)) {
      return Optional.empty();
    }
    if (mean.length == 0) {
      mean = new float[models[0].length];
    }
    float[][][] heard =
        Arrays.stream(neighbours)
            .map(ids -> Arrays.stream(ids).mapToObj(id -> sent[id]).toArray(float[][]::new))
            .toArray(float[][][]::new);
    AtomicBoolean finite = new AtomicBoolean(true);
    ColumnBlocks.forEach(
        mean.length,
        (from, to, block) -> {
          for (int node = 0; node < heard.length; node++) {
            Offsets.add(models[node], heard[node], weights[node], 1, from, to, next[node]);
          }
          RowMeans.mean(next, from, to, mean);
          // A non-finite message or an overflow shows in some next model, and so in the mean
          if (!Vectors.allFinite(mean, from, to)) {
            finite.set(false);
          }
        });
    return finite.get() ? Optional.of(mean) : Optional.empty();
  }
}
