package dev.garrison.experiments.sites;

import com.google.common.io.ByteSource;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.bundled.Options;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.imported.ImportedModel;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Path;
import java.util.Optional;

/**
 * All of an experiment but its examples. The server and its sites build their models from it.
 *
 * @param model empty if there is a graph
 * @param objective empty for the model's own
 * @param graph the contents of a {@code saved_model.pb}
 */
public record SiteRecipe(
    Schema schema,
    Optional<PluginSpec> model,
    Optional<PluginSpec> objective,
    Optional<ByteSource> graph,
    int batchSize,
    int evalBatchSize) {
  /**
   * Builds the model.
   *
   * @param trusted whether a graph may do more than compute
   * @throws dev.garrison.core.UserException if it is unknown or unsafe, or does not fit the schema
   */
  public Model build(PluginRegistry registry, boolean trusted) {
    if (graph.isPresent()) {
      return ImportedModel.load(
          ModelFile.received(graph.get()),
          Path.of("of the server"),
          trusted,
          schema.shape(),
          schema.inputs());
    }
    Dataset absent = new AbsentExamples(schema);
    return new Options(batchSize, evalBatchSize, model, PluginSpec.of("iid"), objective)
        .modelFor("sites", new Split(absent, absent), registry);
  }

  /** One site's experiment, whichever seat it has. */
  public Experiment on(Split data, Model built) {
    return new AtSite(
        schema, data.train(), data.test(), built, batchSize, evalBatchSize, SitePartition.WHOLE);
  }

  private record AtSite(
      Schema schema,
      Dataset train,
      Dataset test,
      Model model,
      int batchSize,
      int evalBatchSize,
      Partition partition)
      implements Experiment {}
}
