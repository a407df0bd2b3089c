package dev.garrison.compare.options;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.server.Defence;
import java.util.List;

/** Builds a run's defence without its data or its model. */
public final class Defences {
  private Defences() {}

  /**
   * The pre-aggregators and the rule, with equal weights. One that needs the model fails when it is
   * run.
   *
   * @throws UserException if an argument is wrong, or n and f do not suit a part
   */
  public static Defence of(PluginRegistry registry, RunConfig config, ParameterRanges ranges) {
    Copies copies = TrainerParts.copies(registry, config);
    RunConfig sending = copies.replication() == 1 ? config : config.sending(copies);
    AbsentServer absent = new AbsentServer(registry, config);
    return Defence.build(
        registry,
        sending,
        new Cohort(sending.rounds().participants(), sending.rounds().declared()),
        copies,
        absent,
        absent,
        ranges,
        Weights.equal());
  }

  /** Refuses every question about the model. */
  private record AbsentServer(PluginRegistry registry, RunConfig config)
      implements ServerParameters, TrustedGradient {
    @Override
    public void copyTo(float[] out) {
      throw refusal(registry, config);
    }

    @Override
    public float rate() {
      throw refusal(registry, config);
    }

    @Override
    public void compute(long step, float[] out) {
      throw refusal(registry, config);
    }

    @Override
    public float gradient(float[] at, float[] out) {
      throw refusal(registry, config);
    }
  }

  private static UserException refusal(PluginRegistry registry, RunConfig config) {
    for (PluginSpec step : config.preAggregators()) {
      List<Class<?>> needs = registry.describe(PreAggregator.KIND, step.name()).provided();
      if (needs.contains(ServerParameters.class)) {
        return UserException.option(
            "pre-aggregators",
            step,
            "needs the model, and only proposals are recorded; name others, or give the option without a value");
      }
    }
    return UserException.option(
        "aggregator",
        config.aggregator(),
        "this defence needs the model, and only proposals are recorded; take another");
  }
}
