package dev.garrison.runner.trainers.peers;

import dev.garrison.aggregators.gossip.AgreementMethod;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.state.ForwardingStateful;
import java.util.Optional;

/** Nodes agree on their steps before they make them, and then on their models. */
final class AgreementExchange implements CollectiveExchange, ForwardingStateful {
  private final AgreementMethod method;
  private final ModelExchange exchange;
  private final KeptSteps kept;

  AgreementExchange(Network network, AgreementMethod method, int dimension) {
    this.method = method;
    this.exchange = new ModelExchange(network, method.rule());
    this.kept = new KeptSteps(network, dimension);
  }

  /** Keeps the step for later. */
  @Override
  public void descend(int node, float[] model, float[] gradient, float rate) {
    kept.keep(node, rate, gradient);
  }

  @Override
  public void exchange(long round, float[][] models, float[][] sent, Optional<Liars> liars) {
    float[][] steps = kept.take();
    for (int k = 0; k <= method.agreements(round); k++) {
      exchange.exchange(round, steps, of(steps, sent), liars);
    }
    for (int node = 0; node < models.length; node++) {
      if (steps[node] != null) {
        Vectors.axpy(-1, steps[node], models[node]);
      }
    }
    exchange.exchange(round, models, of(models, sent), liars);
  }

  @Override
  public int messages(long round) {
    return method.agreements(round) + 2;
  }

  /** The vectors of those who send anything. */
  private static float[][] of(float[][] vectors, float[][] sent) {
    float[][] some = new float[vectors.length][];
    for (int node = 0; node < some.length; node++) {
      some[node] = sent[node] == null ? null : vectors[node];
    }
    return some;
  }

  @Override
  public Object memory() {
    return exchange;
  }
}
