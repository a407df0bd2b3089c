package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.gossip.DualMethod;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import dev.garrison.runner.options.Flags;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Nodes keep a dual variable for each edge, see {@link DualMethod}. z[i][k] belongs to node i and
 * its k-th neighbour; the sign of an edge is + for the greater id. An edge does not pull while its
 * neighbour is gone ({@link Absences}).
 */
final class DualExchange implements Exchange {
  private final Network network;
  private final Absences absences;
  private final DualMethod method;
  private final int localSteps;
  private final float[][][] duals;

  /**
   * Whether a node has made a local step since its k-th neighbour last heard of it. If not, it has
   * nothing new to say, and saying it again must change nothing.
   */
  private final boolean[][] fresh;

  /** Σ ±z of each node, which changes with an exchange alone. */
  private final float[][] pulls;

  /**
   * @param localSteps K between two exchanges
   * @param dimension d
   */
  DualExchange(Network network, DualMethod method, int localSteps, int dimension) {
    this.network = network;
    this.absences = new Absences(network);
    this.method = method;
    this.localSteps = localSteps;
    refuseTooFewSteps();
    duals = new float[network.nodes()][][];
    fresh = new boolean[network.nodes()][];
    pulls = new float[network.nodes()][];
    for (int node : network.here()) {
      pulls[node] = new float[dimension];
      duals[node] = new float[network.graph().degree(node)][dimension];
      fresh[node] = new boolean[network.graph().degree(node)];
      // An adversary has always something new to say
      Arrays.fill(fresh[node], !network.hasModel(node));
    }
  }

  /** Refuses a method whose dual variables leave nothing of a node's own step. */
  private void refuseTooFewSteps() {
    for (int node = 0; node < network.nodes(); node++) {
      int degree = network.graph().degree(node);
      if (degree == 0) {
        throw new UserException(
            "algorithm: dual variables belong to edges, so it takes 2 nodes; take gossip, or more --nb-workers");
      }
      if (method.pull(degree, localSteps) * degree >= 1) {
        throw Flags.LOCAL_STEPS.refusal(
            "with this algorithm it takes 2 or more between two exchanges, got %d; give --local-steps 2"
                    .formatted(localSteps)
                + " --local-learning-rate fixed,initial-rate:0.1, for example, or the algorithm's piw");
      }
    }
  }

  @Override
  public void descend(int node, float[] model, float[] gradient, float rate) {
    Arrays.fill(fresh[node], true);
    int degree = network.graph().degree(node);
    double pull = method.pull(degree, localSteps);
    double kept = 1 - pull * degree;
    // The own model stands in for a neighbour that is gone: the loss keeps its weight in the sum
    int gone =
        (int)
            network.graph().neighbours().get(node).stream()
                .filter(id -> absences.isGone(node, id))
                .count();
    for (int c = 0; c < model.length; c++) {
      model[c] =
          (float)
              (kept * (model[c] - (double) rate * gradient[c])
                  + pull * (pulls[node][c] + gone * model[c]));
    }
  }

  @Override
  public void exchange(long round, float[][] models, float[][] sent, Optional<Liars> liars) {
    Liars.Lies lies =
        liars
            .map(some -> some.sayToAll(round, models, victim -> (message, out) -> {}))
            .orElse(Liars.Lies.NONE);
    for (int i = 0; i < network.nodes(); i++) {
      int[] neighbours = network.neighbours(i);
      for (int k = 0; k < neighbours.length; k++) {
        if (i < neighbours[k]) {
          meet(i, neighbours[k], sent, lies);
        }
      }
    }
    network.computing().parallel().forEach(this::pull);
  }

  @Override
  public void meet(
      long time, int one, int other, float[][] models, float[][] sent, Optional<Liars> liars) {
    float[][] lies = new float[network.nodes()][];
    liars.ifPresent(some ->
        IntStream.of(one, other)
            .filter(node -> network.hasModel(node) && !network.hasModel(one + other - node))
            .forEach(victim ->
                lies[victim] =
                    some.say(time, victim, one + other - victim, models, (message, out) -> {})));
    meet(Math.min(one, other), Math.max(one, other), sent, (victim, speaker) -> lies[victim]);
    IntStream.of(one, other).filter(network::hasModel).forEach(this::pull);
  }

  /**
   * The two ends of an edge exchange.
   *
   * @param i the lesser id
   */
  private void meet(int i, int j, float[][] sent, Liars.Lies lies) {
    int k = number(i, j);
    int back = number(j, i);
    float[] w = fresh[i][k] ? said(i, j, sent, lies) : null;
    float[] v = fresh[j][back] ? said(j, i, sent, lies) : null;
    swap(duals[i][k], w, duals[j][back], v);
    // A slow node without news has missed nothing
    if (fresh[i][k]) {
      absences.note(j, i, w != null);
    }
    if (fresh[j][back]) {
      absences.note(i, j, v != null);
    }
    fresh[i][k] &= w == null || !network.hasModel(i);
    fresh[j][back] &= v == null || !network.hasModel(j);
  }

  /** Where a neighbour is among a node's. */
  private int number(int node, int neighbour) {
    return Arrays.binarySearch(network.neighbours(node), neighbour);
  }

  /**
   * The model that node i has, or pretends to have, towards node j; null if it says nothing, or no
   * numbers.
   */
  private float[] said(int i, int j, float[][] sent, Liars.Lies lies) {
    float[] model = network.hasModel(i) ? sent[i] : lies.of(j, i);
    return model != null && Vectors.allFinite(model) ? model : null;
  }

  /**
   * Both ends of an edge take in what the other sends, if it sends anything. Messages are floats,
   * as between processes.
   *
   * @param lower z of the node of the lesser id, whose sign is −
   * @param w its model
   * @param upper z of the other node
   * @param v its model
   */
  private void swap(float[] lower, float[] w, float[] upper, float[] v) {
    double kept = method.kept();
    for (int c = 0; c < lower.length; c++) {
      double before = lower[c];
      if (v != null) {
        lower[c] = (float) (kept * before + (1 - kept) * (float) (upper[c] - 2.0 * v[c]));
      }
      if (w != null) {
        upper[c] = (float) (kept * upper[c] + (1 - kept) * (float) (before + 2.0 * w[c]));
      }
    }
  }

  private void pull(int node) {
    int[] neighbours = network.neighbours(node);
    Arrays.fill(pulls[node], 0);
    for (int k = 0; k < neighbours.length; k++) {
      if (absences.isGone(node, neighbours[k])) {
        continue;
      }
      int sign = node > neighbours[k] ? 1 : -1;
      for (int c = 0; c < pulls[node].length; c++) {
        pulls[node][c] += sign * duals[node][k][c];
      }
    }
  }

  @Override
  public boolean saysTheSameToAll() {
    return false;
  }

  @Override
  public boolean tellsNews(int node, int neighbour) {
    int k = number(node, neighbour);
    boolean news = fresh[node][k];
    fresh[node][k] = false;
    return news;
  }

  @Override
  public float[] say(long step, int node, int neighbour, float[] model, float[] out) {
    float sign = node > neighbour ? 1 : -1;
    float[] dual = duals[node][number(node, neighbour)];
    for (int c = 0; c < out.length; c++) {
      out[c] = (float) (dual[c] - 2.0 * sign * model[c]);
    }
    return out;
  }

  @Override
  public void hear(long round, int node, int[] expected, float[][] said, float[][] models) {
    double kept = method.kept();
    for (int neighbour : expected) {
      float[] message = said[neighbour];
      boolean heard = message != null && Vectors.allFinite(message);
      absences.note(node, neighbour, heard);
      if (heard) {
        float[] dual = duals[node][number(node, neighbour)];
        for (int c = 0; c < dual.length; c++) {
          dual[c] = (float) (kept * dual[c] + (1 - kept) * message[c]);
        }
      }
    }
    pull(node);
  }

  @Override
  public void miss(int node, int neighbour) {
    absences.note(node, neighbour, false);
    pull(node);
  }

  /** Such an edge gets the dual variable that pulls nowhere: ±z is the own model. */
  @Override
  public void forgetAbsent(int node, float[] model) {
    int[] neighbours = network.neighbours(node);
    for (int k = 0; k < neighbours.length; k++) {
      if (absences.isGone(node, neighbours[k])) {
        Vectors.scale(node > neighbours[k] ? 1 : -1, model, duals[node][k], 0, model.length);
      }
    }
  }

  @Override
  public State save() {
    State all = absences.save();
    for (int node : network.here()) {
      for (int k = 0; k < duals[node].length; k++) {
        all.putVector("dual%d/%d".formatted(node, k), duals[node][k].clone());
      }
      all.putValue("fresh" + node, fresh[node].clone());
    }
    return all;
  }

  @Override
  public void load(State state) {
    for (int node : network.here()) {
      for (int k = 0; k < duals[node].length; k++) {
        float[] saved = state.vectors().get("dual%d/%d".formatted(node, k));
        if (saved == null || saved.length != duals[node][k].length) {
          throw new IllegalArgumentException("a dual variable of node " + node + " is missing");
        }
        System.arraycopy(saved, 0, duals[node][k], 0, saved.length);
      }
      boolean[] flags = state.find("fresh" + node, boolean[].class).orElse(new boolean[0]);
      fresh[node] = Arrays.copyOf(flags, fresh[node].length);
    }
    absences.load(state);
    network.computing().forEach(this::pull);
  }

  @Override
  public float[] neutral(int node, int neighbour, float[] model) {
    return duals[node][number(node, neighbour)];
  }
}
