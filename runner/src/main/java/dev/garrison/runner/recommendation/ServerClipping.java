package dev.garrison.runner.recommendation;

import com.google.common.primitives.Doubles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.optimizers.Sgdw;
import dev.garrison.runner.options.Flags;
import java.util.List;
import java.util.Optional;

/** Lets other rules be compared with the recommended defence, whose high rate needs clipping. */
public final class ServerClipping {
  private static final String PREFIX = "clipping,threshold:";

  private ServerClipping() {}

  static String stage(double threshold) {
    return PREFIX + FallingRate.roundedText(threshold);
  }

  /**
   * Returns the clipping stage of recommended options. A user's own chain may begin with clipping
   * too, so the recommended weight decay must be there as well.
   */
  public static Optional<String> stageOf(OptionValues options) {
    boolean recommended =
        !Flags.WORKER_CLIP.isGiven(options)
            && Flags.OPTIMIZER
                .find(options)
                .filter(spec -> spec.isOneOf(Sgdw.class) && spec.args().containsKey("undecayed"))
                .isPresent();
    return recommended ? firstStage(options) : Optional.empty();
  }

  /** Returns the first pre-aggregator if it clips at a given threshold. */
  public static Optional<String> firstStage(OptionValues options) {
    return options.all(Flags.PRE_AGGREGATORS.name()).stream()
        .findFirst()
        .filter(stage -> stage.matches(PREFIX + "\\d+(\\.\\d+)?"));
  }

  /** Returns whether the first of some pre-aggregators clips at a given threshold. */
  public static boolean isFirstIn(List<PluginSpec> stages) {
    return !stages.isEmpty()
        && stages.getFirst().name().equals("clipping")
        && Doubles.tryParse(stages.getFirst().args().getOrDefault("threshold", "")) != null;
  }

  /**
   * Returns the option that bounds honest steps as such a stage does, but restrains no attacker.
   */
  public static OptionValues atWorkers(String stage) {
    double threshold = Double.parseDouble(stage.substring(PREFIX.length()));
    return OptionValues.none()
        .with(
            Flags.WORKER_CLIP.name(), FallingRate.roundedText(threshold / StepSize.MOMENTUM_SHARE));
  }
}
