package dev.garrison.aggregators;

import dev.garrison.core.Bindings;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;

/**
 * What a host provides to rules and pre-aggregators, for tests that build every one by its name.
 */
final class HostBindings {
  /** A worker that is declared trusted: its row is never to be hostile. */
  static final int TRUSTED = 4;

  private HostBindings() {}

  /**
   * @param workers how many there are
   * @param cohort rows that the plugin sees, fewer than workers behind one that merges them
   */
  static Bindings of(int workers, Cohort cohort) {
    return of(workers, cohort, Weights.equal());
  }

  static Bindings of(int workers, Cohort cohort, Weights weights) {
    return Bindings.none()
        .with(ParameterRanges.class, ParameterRanges.whole())
        .with(RowsNeeded.class, () -> 1)
        .with(Cohort.class, cohort)
        .with(Seed.class, new Seed(7))
        .with(Weights.class, weights)
        .with(ServerParameters.class, ServerAggregatorContract.SERVER)
        .with(TrustedGradient.class, withToyLoss(Rows::trusted))
        .with(TrustedWorkers.class, TrustedWorkers.of(workers, TRUSTED));
  }

  /** Adds the toy server's loss to a reference gradient. */
  static TrustedGradient withToyLoss(TrustedGradient reference) {
    return new TrustedGradient() {
      @Override
      public void compute(long step, float[] out) {
        reference.compute(step, out);
      }

      @Override
      public float loss(float[] at) {
        return ServerAggregatorContract.TRUSTED.loss(at);
      }
    };
  }

  /** A plugin with the arguments that have no default. */
  static PluginSpec spec(String name) {
    // The promises of these two rules are stated for a fixed radius
    if (name.equals("centered-clipping") || name.equals("scc")) {
      return PluginSpec.of(name).set("tau", name.equals("scc") ? "1" : "10");
    }
    return PluginSpec.parse(name.equals("robust-learning-rate") ? name + ",theta:1" : name);
  }
}
