package dev.garrison.experiments;

import com.google.common.io.ByteSource;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.formats.DataFile;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A dataset and a model, with how batches are made. Built once per process; any thread. The easiest
 * way to write one is to extend {@code DatasetExperiment}.
 *
 * <p>Constructor parameters provided: {@link dev.garrison.core.PluginRegistry}, {@link
 * dev.garrison.core.Seed}, {@link ModelFile}.
 */
public interface Experiment {
  /** Experiments as plugins. */
  PluginKind<Experiment> KIND = PluginKind.of("experiment", Experiment.class);

  /**
   * Builds the experiment of a run from this machine's files: the same one in every process.
   *
   * @param registry where it and its parts are looked up
   * @param run seed of the run
   * @throws dev.garrison.core.UserException if the name or an argument is wrong, or data is missing
   */
  static Experiment create(PluginRegistry registry, PluginSpec spec, Seed run) {
    return create(registry, spec, run, ModelFile.HERE);
  }

  /**
   * Builds the experiment of a run.
   *
   * @param registry where it and its parts are looked up
   * @param run seed of the run
   * @param file where its model is read, if it comes from a file
   * @throws dev.garrison.core.UserException if the name or an argument is wrong, or data is missing
   */
  static Experiment create(PluginRegistry registry, PluginSpec spec, Seed run, ModelFile file) {
    if (!registry.knows(KIND, spec.name()) && DataFile.isMeant(spec.name())) {
      throw DataFile.inPlaceOfName(spec.name());
    }
    return StandardArguments.create(
        registry,
        spec,
        Bindings.none()
            .with(PluginRegistry.class, registry)
            .with(Seed.class, run.derive("experiment"))
            .with(ModelFile.class, file));
  }

  /**
   * An experiment of parts that a Java program has at hand. Its examples are not scaled.
   *
   * @param batchSize examples per worker and step
   * @throws IllegalArgumentException if the parts do not fit each other
   */
  static Experiment of(
      Dataset train, Dataset test, Model model, int batchSize, Partition partition) {
    return new PlainExperiment(train, test, model, batchSize, partition);
  }

  /** Training examples. */
  Dataset train();

  /** Test examples, of the same shape. */
  Dataset test();

  /**
   * What tells the data from others, as they are now: compared between the machines of a run, and
   * when a run goes on. Takes as long as the datasets' {@link Dataset#fingerprint}: ask once.
   */
  default DataFingerprint fingerprint() {
    return new DataFingerprint(train().fingerprint(), test().fingerprint());
  }

  /**
   * How raw examples become the inputs of {@link #test}, and what the model's outputs mean. Unless
   * overridden, what that dataset says.
   */
  default Schema schema() {
    return test().schema();
  }

  /** What is stored with the schema; by default what the training examples say. */
  default SchemaAnnotations annotations() {
    return train().annotations();
  }

  /** The model; it fits the data. */
  Model model();

  /**
   * Looks at the model's first results, if only they show whether it can be trained. Unless
   * overridden, it does nothing.
   *
   * @param replica of this experiment's model
   * @throws dev.garrison.core.UserException saying what is wrong
   */
  default void tryOut(Replica replica) {}

  /** Examples per worker and step. */
  int batchSize();

  /** Examples per evaluation batch. */
  int evalBatchSize();

  /** How the training examples are shared out. */
  Partition partition();

  /** File or folder that the data are read from; empty if they are made on the spot. */
  default Optional<Path> place() {
    return Optional.empty();
  }

  /**
   * Contents of the file that the model comes from, which the parameter server sends to its nodes.
   * Empty unless overridden: most models are code.
   */
  default Optional<ByteSource> modelFile() {
    return Optional.empty();
  }

  /** A local attack that this experiment itself puts into a worker, as an attack's spec. */
  default Optional<PluginSpec> attackOn(int worker) {
    return Optional.empty();
  }
}
