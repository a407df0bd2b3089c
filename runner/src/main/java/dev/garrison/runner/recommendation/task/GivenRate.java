package dev.garrison.runner.recommendation.task;

import com.google.common.primitives.Doubles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.recommendation.FallingRate;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a number given as {@code --lr} the start of a net's falling schedule. At a constant rate of
 * the usual size, the net that the trials choose does not converge.
 */
final class GivenRate {
  private static final String NAME = Flags.LEARNING_RATE.name();

  private GivenRate() {}

  private static Optional<Double> number(OptionValues given) {
    return given
        .text(NAME)
        .filter(text -> !given.has(Flags.LEARNING_RATE.argsName()))
        .map(Doubles::tryParse);
  }

  /** The given options for a new run. */
  static OptionValues under(OptionValues given, Recipe recipe, Consumer<String> notes) {
    if (!recipe.isNet() || number(given).isEmpty()) {
      return given;
    }
    String rate = given.text(NAME).orElseThrow();
    int halfLife = recipe.halfLife(given);
    notes.accept(
        "a rate that starts at %s, in place of %s, and falls, since a net may not converge at a constant one; --lr fixed,initial-rate:%1$s keeps it constant"
            .formatted(rate, FallingRate.roundedText(recipe.rate())));
    return given.with(NAME, ChosenOptions.schedule(rate, halfLife));
  }

  /** The given options for a run that resumes, so that the same command continues it. */
  static OptionValues after(OptionValues given, EarlierRun earlier) {
    Optional<PluginSpec> stored = Flags.LEARNING_RATE.find(earlier.options());
    boolean same =
        earlier.resumed()
            && number(given).isPresent()
            && stored
                .filter(spec -> spec.name().equals("exponential"))
                .map(spec -> Doubles.tryParse(spec.args().getOrDefault("initial-rate", "")))
                .equals(number(given));
    return same ? given.with(NAME, stored.orElseThrow()) : given;
  }
}
