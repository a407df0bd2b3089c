package dev.garrison.runner.trainers.peers;

import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.Arrays;

/**
 * Counts the exchanges in a row that each neighbour of a node has missed. Some algorithms use a
 * neighbour's last message at every local step. They must let go of one that is gone, or it holds
 * all models where they were. One thread writes at a time.
 */
final class Absences implements TypedStateful {
  /** So many that a line which only loses some messages keeps its edge. */
  static final int LIMIT = 8;

  private final Network network;

  /** By node and by the neighbour's id. */
  private final int[][] missed;

  Absences(Network network) {
    this.network = network;
    this.missed = new int[network.nodes()][];
    load(new State());
  }

  /** Notes an exchange that was due, and whether a usable message came. */
  void note(int node, int neighbour, boolean heard) {
    missed[node][neighbour] = heard ? 0 : Math.min(LIMIT, missed[node][neighbour] + 1);
  }

  boolean isGone(int node, int neighbour) {
    return missed[node][neighbour] >= LIMIT;
  }

  @Override
  public State save() {
    State all = new State();
    for (int node : network.here()) {
      all.putValue("missed" + node, missed[node].clone());
    }
    return all;
  }

  /** Without saved counts, nobody has missed anything. */
  @Override
  public void load(State state) {
    for (int node : network.here()) {
      int[] saved = state.find("missed" + node, int[].class).orElse(new int[0]);
      missed[node] = Arrays.copyOf(saved, network.nodes());
    }
  }
}
