package dev.garrison.runner.training;

import dev.garrison.core.DataShape;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.FileDigests;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.tensors.Tensors;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.runner.config.Outputs;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** The files that let a folder predict by itself: the schema and the model's graph. */
final class ModelFiles {
  private static final Logger LOG = LogManager.getLogger();
  private static final String NO_OUTPUTS =
      "the model has no outputs, only losses and gradients; add outputs to its signature evaluate";

  private ModelFiles() {}

  /** Refuses, before anything is written, a wrong schema and a user's files of the same names. */
  static void check(Outputs outputs, Experiment experiment) {
    Schema schema = experiment.schema();
    DataShape data = experiment.train().shape();
    if (!schema.shape().equals(new DataShape(data.input(), data.classes()))) {
      throw Flags.EXPERIMENT.refusal(
          "its schema describes %s, but its data are %s; correct its method schema()"
              .formatted(schema.shape(), data));
    }
    Optional<Path> fresh =
        outputs
            .runDir()
            .filter(dir -> !outputs.isNew() && !Files.exists(dir.resolve(SavedRun.FILE)));
    for (String name : List.of(Schema.FILE_NAME, StoredModel.GRAPH, FileDigests.FILE)) {
      if (fresh.isPresent()
          && Files.exists(fresh.get().resolve(name))
          && !hasCheckpoint(fresh.get())) {
        throw UserException.option(
            HostFlags.CHECKPOINT_DIR.name(),
            fresh.get(),
            "the run would replace " + name + " there; move that file, or name another folder");
      }
    }
  }

  private static boolean hasCheckpoint(Path dir) {
    return Files.exists(dir.resolve("checkpoint"));
  }

  /** Writes them into a run's folder. */
  static void write(Path dir, Experiment experiment) throws IOException {
    if (experiment.model() instanceof Graphless) {
      return;
    }
    if (hasOutputs(experiment)) {
      Durable.write(dir.resolve(StoredModel.GRAPH), graph(experiment));
    }
    Durable.write(
        dir.resolve(Schema.FILE_NAME), experiment.annotations().toJson(experiment.schema()));
  }

  private static boolean hasOutputs(Experiment experiment) {
    return !ModelWithGradient.lacksOutputs(experiment.model());
  }

  private static byte[] graph(Experiment experiment) {
    return ModelExport.graph(experiment.model(), experiment.train().shape());
  }

  /** Why an experiment's model cannot predict; empty if it can. */
  static Optional<String> obstacle(Experiment experiment) {
    if (experiment.model() instanceof Graphless) {
      return Optional.of(Graphless.NO_GRAPH);
    }
    return hasOutputs(experiment) ? Optional.empty() : Optional.of(NO_OUTPUTS);
  }

  /** An experiment's model with these parameters and running averages. */
  static TrainedModel of(Experiment experiment, float[] values) {
    if (!hasOutputs(experiment)) {
      throw new UserException(NO_OUTPUTS);
    }
    InferenceGraph graph = InferenceGraph.parse(graph(experiment));
    if (graph.size() != values.length) {
      throw new UserException(
          "the model has %d weights, but %d are saved".formatted(graph.size(), values.length));
    }
    // The model must not keep the experiment, and so its data, in memory
    Model model = experiment.model();
    DataShape data = experiment.train().shape();
    Schema schema = experiment.schema();
    SchemaAnnotations annotations = experiment.annotations();
    return new TrainedModel(
        schema,
        annotations,
        graph.exportedAs(() -> ModelExport.graph(model, data, schema, annotations)),
        values);
  }

  /** Loads a model with what lies beside it: its notes, a site's mapping, a model without text. */
  static TrainedModel loadWhole(Path dir, boolean trusted, Optional<UnpackedExport> unpacked) {
    TrainedModel loaded = load(dir, trusted);
    try {
      return new TrainedModel(
          loaded, dir, unpacked, FallbackModel.load(dir, loaded.schema(), trusted));
    } catch (RuntimeException e) {
      loaded.close();
      throw e;
    }
  }

  static TrainedModel load(Path dir, boolean trusted) {
    StoredModel stored = StoredModel.read(dir, 1);
    stored
        .step()
        .ifPresent(step ->
            LOG.info(
                "using the {} step {}",
                stored.isBest() ? "best model by validation loss, from" : "checkpoint of",
                step));
    Optional<Schema> schema = StoredModel.schema(dir);
    try {
      if (schema.isEmpty() && stored.step().isPresent()) {
        return rebuild(SavedRun.read(dir), stored.values(), trusted);
      } else if (schema.isEmpty()) {
        throw new UserException(
            "has no schema.json, so the scaling of its inputs is unknown; name the run's folder, or write the file with: garrison data EXPERIMENT --write-schema "
                + dir.resolve(Schema.FILE_NAME));
      }
      InferenceGraph graph =
          stored
              .graph()
              .orElseThrow(
                  () -> new UserException(StoredModel.GRAPH + " is missing, or " + NO_OUTPUTS));
      if (!trusted) {
        graph.checkSafe();
      }
      SchemaAnnotations annotations = SchemaAnnotations.read(dir.resolve(Schema.FILE_NAME));
      return new TrainedModel(
              schema.get(),
              annotations,
              stored.step().isPresent() ? graph.withRaw(schema.get(), annotations) : graph,
              stored.values())
          .markBalanced(stored.isBalanced());
    } catch (UserException e) {
      throw new UserException(dir + ": " + e.getMessage(), e);
    }
  }

  /** A run of version 0.1 has neither file, but its experiment can be built again from its data. */
  private static TrainedModel rebuild(SavedRun run, float[] values, boolean trusted) {
    if (RunConfig.experiment(run.options()).name().equals(Tensors.NAME)) {
      throw new UserException(Graphless.NO_GRAPH);
    }
    if (RunConfig.experiment(run.options()).name().equals(PythonExperiment.NAME)
        && RunConfig.plugins(run.options()).isEmpty()) {
      throw new UserException(ComputedInPython.NOT_HERE);
    }
    List<Path> plugins = RunConfig.plugins(run.options());
    if (!trusted
        && (!plugins.isEmpty()
            || RunConfig.experiment(run.options()).toString().contains("trusted:"))) {
      throw new UserException(
          "has no schema.json, and building it would run the code that run.json names; --trusted allows that");
    }
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, plugins)) {
      OptionValues options = run.options(registry);
      Experiment experiment =
          Experiment.create(registry, RunConfig.experiment(options), RunConfig.seed(options));
      Optional<String> difference =
          run.identity()
              .data()
              .flatMap(then -> experiment.fingerprint().difference(then, "now", "in the run"));
      if (difference.isPresent()) {
        throw new UserException(difference.get());
      }
      LOG.info("the run has no schema.json, so its training data were read again");
      return of(experiment, values);
    } catch (UserException e) {
      throw new UserException(
          "has no schema.json, so it needs its training data (%s); put them back unchanged, and work in the folder where the run was started"
              .formatted(e.getMessage()),
          e);
    }
  }
}
