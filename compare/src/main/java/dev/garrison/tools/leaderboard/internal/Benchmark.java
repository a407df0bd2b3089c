package dev.garrison.tools.leaderboard.internal;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;

/**
 * The runs by which version 1 judges every defence. All options are written out, and none comes
 * from the recommended defence, so that a new default does not change the table.
 *
 * @param attacks the value of a red team's {@code --attacks}
 * @param rates the peak learning rates that tuning chooses from
 * @param seeds those of the red teams; a defence that clearly fails gets only the first
 */
record Benchmark(List<Setting> settings, String attacks, List<Double> rates, List<Long> seeds) {
  static final int VERSION = 1;

  static final int F = 2;

  /** Bulyan needs 4f + 3 proposals, even when f workers are silent. */
  static final int WORKERS = 13;

  static final long TUNING_SEED = 1;

  /** The version of the standard attacks, for tuning too. */
  static final int ATTACKS_VERSION = 4;

  /**
   * The standard attackers all send the same vector. Independent noise is added, or a rule that
   * only drops such twins would rank first.
   */
  private static final String ATTACKS = "standard-" + ATTACKS_VERSION + ",random,std:10";

  private static final int QUICK_STEPS = 10;

  /**
   * A task to train on.
   *
   * @param task the options that choose the data, their partition and the model
   */
  record Setting(String name, OptionValues task, int steps) {
    /** Returns the options of a run, without its defence, attack and seed. */
    OptionValues options(double rate) {
      return task.with("nb-workers", WORKERS)
          .with("nb-decl-byz-workers", F)
          .with("worker-momentum", "0.9")
          .with("optimizer", "sgdw,weight-decay:0.002")
          .with("learning-rate", fallingRate(rate, steps))
          .with("max-step", steps)
          .with("evaluation-delta", -1)
          .with("evaluation-period", -1);
    }
  }

  /** Returns the benchmark of the shipped results, given the file of {@link SpambaseArrays}. */
  static Benchmark standard(Path spambase) {
    PluginSpec mnist = PluginSpec.of("mnist");
    PluginSpec table = PluginSpec.of("npz").set("file", spambase.toString()).set("scale", "true");
    OptionValues balanced = OptionValues.none().with("class-weights", "balanced-training");
    OptionValues even = task(mnist, "logistic", "iid");
    OptionValues skewed =
        task(mnist, "mlp,hidden:16", "dirichlet,alpha:0.5")
            .with(balanced)
            .with("logit-offset", List.of());
    OptionValues spam = task(table, "mlp,hidden:16", "dirichlet,alpha:1").with(balanced);
    return new Benchmark(
        ImmutableList.of(
            new Setting("even", even, 100),
            new Setting("skewed", skewed, 100),
            new Setting("table", spam, 100)),
        ATTACKS,
        ImmutableList.of(0.003, 0.01, 0.03, 0.1, 0.3, 1.0, 3.0, 10.0, 30.0),
        ImmutableList.of(101L, 102L, 103L));
  }

  /** Returns the schedule that falls linearly from a peak to zero. */
  static PluginSpec fallingRate(double peak, int steps) {
    return PluginSpec.of("polynomial")
        .set("initial-rate", BigDecimal.valueOf(peak).stripTrailingZeros().toPlainString())
        .set("end-rate", "0")
        .set("decay-step", Integer.toString(steps));
  }

  static OptionValues task(PluginSpec data, String model, String partition) {
    PluginSpec experiment =
        data.set("model", model).set("partition", partition).set("batch-size", "32");
    return OptionValues.none().with("experiment", experiment);
  }

  /** Returns a much shorter form, which only shows that everything runs. */
  Benchmark quick() {
    List<Setting> shortened =
        settings.stream()
            .map(setting -> new Setting(setting.name(), setting.task(), QUICK_STEPS))
            .toList();
    return new Benchmark(shortened, attacks, ImmutableList.of(0.3, 1.0), seeds.subList(0, 1));
  }
}
