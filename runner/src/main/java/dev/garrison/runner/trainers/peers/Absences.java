package dev.garrison.runner.trainers.peers;

import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * Counts the exchanges in a row that each neighbour of a node has missed. Some algorithms use a
 * neighbour's last message at every local step. They must let go of one that is gone, or it holds
 * all models where they were. One thread writes at a time.
 */
final class Absences implements Stateful {
  /** So many that a line which only loses some messages keeps its edge. */
  static final int LIMIT = 8;

  private final Network network;

  /** By node and by the neighbour's id; floats, as in a checkpoint. */
  private final float[][] missed;

  Absences(Network network) {
    this.network = network;
    this.missed = new float[network.nodes()][];
    restore(Map.of());
  }

  /** Notes an exchange that was due, and whether a usable message came. */
  void note(int node, int neighbour, boolean heard) {
    missed[node][neighbour] = heard ? 0 : Math.min(LIMIT, missed[node][neighbour] + 1);
  }

  boolean isGone(int node, int neighbour) {
    return missed[node][neighbour] >= LIMIT;
  }

  @Override
  public Map<String, float[]> state() {
    Map<String, float[]> all = new HashMap<>();
    for (int node : network.here()) {
      all.put("missed" + node, missed[node].clone());
    }
    return all;
  }

  /** Without saved counts, nobody has missed anything. */
  @Override
  public void restore(Map<String, float[]> state) {
    for (int node : network.here()) {
      missed[node] =
          Arrays.copyOf(state.getOrDefault("missed" + node, new float[0]), network.nodes());
    }
  }
}
