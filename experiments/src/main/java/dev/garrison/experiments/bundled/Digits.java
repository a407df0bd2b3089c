package dev.garrison.experiments.bundled;

import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.datasets.DrawnDigits;

/** Drawn digits: needs no files and no network. Immutable, any thread. */
@Plugin(
    name = "digits",
    summary = "28x28 synthetic images of ten digits; needs no files; default model cnn")
public final class Digits extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param registry finds model and partition
   */
  public Digits(@ArgGroup Options options, PluginRegistry registry) {
    super("digits", "cnn", options, registry, DrawnDigits::shared);
  }
}
