package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.gossip.LossMethod;
import dev.garrison.aggregators.gossip.Neighbourhood;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.state.State;
import dev.garrison.runner.trainers.local.LocalTraining;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Nodes try out their neighbours' models on their own batch, mix the good ones, and then make the
 * step that they had found at their own model.
 */
final class LossExchange implements CollectiveExchange {

  private final Network network;
  private final LossMethod method;
  private final LocalTraining judge;
  private final KeptSteps kept;
  private final float[][] next;

  LossExchange(Network network, LossMethod method, LocalTraining judge, int dimension) {
    this.network = network;
    this.method = method;
    this.judge = judge;
    this.kept = new KeptSteps(network, dimension);
    this.next = new float[network.nodes()][];
    network.computing().forEach(node -> next[node] = new float[dimension]);
  }

  /** Keeps the step for later. */
  @Override
  public void descend(int node, float[] model, float[] gradient, float rate) {
    float[] step = kept.keep(node, rate, gradient);
    if (method.stepsTwice()) {
      Vectors.axpy(-1, step, model);
    }
  }

  @Override
  public void exchange(long round, float[][] models, float[][] sent, Optional<Liars> liars) {
    Liars.Lies lies =
        liars
            .map(some -> some.sayToAll(round, models, victim -> (message, out) -> {}))
            .orElse(Liars.Lies.NONE);
    Hearing hearing = new Hearing(network, round, sent);
    Neighbourhood[] seen = new Neighbourhood[models.length];
    int[][] candidates = new int[models.length][];
    int[] nodes = network.computing().toArray();
    for (int node : nodes) {
      seen[node] = hearing.at(node, network.neighbours(node), models[node], lies.to(node));
      candidates[node] = method.candidates(seen[node]);
    }
    double[] own = byId(tryOwn(round, models));
    float[][] steps = kept.take();
    int most = network.computing().map(node -> candidates[node].length).max().orElse(0);
    double[][] losses = new double[most][];
    for (int k = 0; k < most; k++) {
      losses[k] = byId(judge.losses(round, candidate(k, seen, candidates)));
    }
    for (int node : nodes) {
      double[] tried =
          IntStream.range(0, candidates[node].length).mapToDouble(k -> losses[k][node]).toArray();
      method.mix(seen[node], own[node], candidates[node], tried, next[node]);
      Vectors.axpy(-1, steps[node], next[node]);
    }
    for (int node : nodes) {
      float[] old = models[node];
      models[node] = next[node];
      next[node] = old;
    }
  }

  /** Each node tries out its own model. A node that has a step may lengthen it by that trial. */
  private Map<Integer, LocalTraining.Done> tryOwn(long round, float[][] models) {
    float rate = method.trialRate();
    return rate == 0
        ? judge.losses(round, models)
        : judge.step(round, models, (node, model, gradient) -> kept.extend(node, rate, gradient));
  }

  private double[] byId(Map<Integer, LocalTraining.Done> trials) {
    double[] losses = new double[network.nodes()];
    trials.forEach((node, done) -> losses[node] = done.loss());
    return losses;
  }

  /** The k-th model that each node tries out; null where it has fewer. */
  private float[][] candidate(int k, Neighbourhood[] seen, int[][] candidates) {
    float[][] some = new float[network.nodes()][];
    network
        .computing()
        .filter(node -> k < candidates[node].length)
        .forEach(node -> some[node] = seen[node].message(candidates[node][k]));
    return some;
  }

  @Override
  public State save() {
    return new State();
  }

  @Override
  public void load(State state) {}
}
