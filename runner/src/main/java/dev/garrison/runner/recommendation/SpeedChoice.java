package dev.garrison.runner.recommendation;

import dev.garrison.core.OptionValues;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.util.List;

/**
 * Chooses the options that make a run faster. They change its rounding, so they are no defaults of
 * a run that names its rule.
 */
final class SpeedChoice {
  /** In so many steps, the momentum of an unused weight hardly gets small enough to slow a run. */
  private static final int MAX_UNFLUSHED_STEPS = 500;

  /** The width of cnnet. With fewer channels, the transforms of large tiles weigh more. */
  private static final int MIN_CHANNELS = 64;

  private SpeedChoice() {}

  /** Chooses them for a run with worker momentum, whose length is 0 if it has no end. */
  static void make(Choices run, long steps) {
    // Sites take neither option, and a rehearsal must equal a real run
    if (run.experiment() instanceof Federated || HostFlags.SITES.isGiven(run.given)) {
      return;
    }
    if (steps == 0 || steps > MAX_UNFLUSHED_STEPS) {
      run.choose(new DefenceSpec(OptionValues.none().with(Flags.FLUSH_MOMENTUM.name(), List.of())));
    }
    if (OneDnn.byDefault() == OneDnn.ALWAYS
        && !run.bringsOwnWeights()
        && run.weights().stream().anyMatch(SpeedChoice::isWideFiveByFive)) {
      run.choose(Flags.ONEDNN, OneDnn.LARGE_TILES);
    }
  }

  private static boolean isWideFiveByFive(Weight filter) {
    List<Integer> shape = filter.shape();
    return shape.size() == 4
        && shape.subList(0, 2).equals(List.of(5, 5))
        && Math.min(shape.get(2), shape.get(3)) >= MIN_CHANNELS;
  }
}
