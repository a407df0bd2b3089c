package dev.garrison.runner.config;

import com.google.common.primitives.Doubles;
import dev.garrison.core.PluginSpec;
import java.util.List;

/** Lets a number stand for a fixed learning rate. */
final class LearningRates {
  private LearningRates() {}

  /** The schedule that an option means. */
  static PluginSpec read(PluginSpec given) {
    return Doubles.tryParse(given.name()) == null
        ? given
        : new PluginSpec("fixed", given.args()).with(List.of("initial-rate:" + given.name()));
  }
}
