package dev.garrison.experiments.bundled;

import dev.garrison.core.ArgGroup;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.datasets.CsvChoices;
import dev.garrison.experiments.datasets.CsvTable;

/** Any table in a file, with a class or a real value to tell. Immutable, any thread. */
@Plugin(
    name = "csv",
    summary =
        "the user's own table (CSV), for classification or regression; default model"
            + " logistic, for values linregnet")
public final class Csv extends DatasetExperiment {
  /**
   * @param options the user's choices
   * @param choices what the user says about the table
   * @param registry finds model and partition
   */
  public Csv(@ArgGroup Options options, @ArgGroup CsvChoices choices, PluginRegistry registry) {
    super(
        "csv",
        shape -> shape.isClassification() ? "logistic" : "linregnet",
        options,
        registry,
        () -> CsvTable.load(choices));
  }
}
