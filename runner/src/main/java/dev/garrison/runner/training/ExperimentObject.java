package dev.garrison.runner.training;

import dev.garrison.core.Arg;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.data.splits.ValidationDraw;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.RebatchedExperiment;
import dev.garrison.experiments.partitions.ClassBalanced;
import dev.garrison.experiments.partitions.ValidationSplit;
import dev.garrison.runner.config.Balancing;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunOptions;
import dev.garrison.runner.options.Flags;

/**
 * Stands for a Java program's experiment in a run's options and identity. It cannot be built, so a
 * program that would repeat the run is refused, and does not train on something else.
 */
@Plugin(name = "java-object", summary = "an experiment that a Java program passed as an object")
public final class ExperimentObject implements Experiment {
  /** An object's validation split has no arguments in which a run could record its draw. */
  private static final int LAST_FORMAT_OF_RANDOM_DRAWS = 9;

  /** Always throws. The arguments are what a resumed run is compared by, beside its data. */
  public ExperimentObject(
      @Arg(name = "model", help = "class of the model") String model,
      @Arg(name = "batch-size", help = "examples per worker and step") int batchSize,
      @Arg(name = "partition", help = "class of the partition") String partition) {
    throw unavailable();
  }

  /**
   * The configuration of a run on an object.
   *
   * @throws UserException if it describes an experiment too, or needs other processes
   */
  public static RunConfig configure(RunConfig config, Experiment experiment) {
    for (String option : config.options().given()) {
      if (Flags.names(Flags.EXPERIMENT).contains(option) || Flags.SHORTHANDS.contains(option)) {
        throw UserException.option(option, "the Experiment object decides that; leave it out");
      } else if (RunOptions.ELSEWHERE.contains(option)) {
        throw UserException.option(
            option,
            "an Experiment object exists in this process only; leave it out, or make the experiment a plugin");
      }
    }
    PluginSpec spec =
        PluginSpec.of(ExperimentObject.class.getName())
            .set("model", className(experiment.model()))
            .set("batch-size", Integer.toString(experiment.batchSize()))
            .set("partition", className(experiment.partition()));
    RunConfig named = RunConfig.of(config.options().with(Flags.EXPERIMENT.name(), spec));
    named = config.epochs().total() ? named.withEpochsInAll() : named;
    return config.outputs().isNew() ? named : named.writing(config.outputs());
  }

  /**
   * Returns the object with the validation split and the class weights that the options ask for.
   */
  public static Experiment withOptions(Experiment experiment, RunConfig config) {
    OptionValues options = config.options();
    ValidationDraw draw =
        config.resumed().filter(run -> run.beganUpTo(LAST_FORMAT_OF_RANDOM_DRAWS)).isPresent()
            ? ValidationDraw.AT_RANDOM
            : ValidationDraw.BY_CLASS;
    Partition own = experiment.partition();
    Partition split =
        Flags.VALIDATION_SHARE
            .unusual(options)
            .map(share -> ValidationSplit.around(own, share, draw))
            .orElse(own);
    Partition partition = Balancing.read(options).isFull() ? ClassBalanced.around(split) : split;
    return partition.equals(own)
        ? experiment
        : new RebatchedExperiment(experiment, experiment.batchSize(), partition);
  }

  /** A lambda's class has another name in every process. */
  private static String className(Object part) {
    return part.getClass().isHidden() ? "lambda" : part.getClass().getName();
  }

  private static UserException unavailable() {
    return new UserException(
        "the run's experiment was an object of a Java program; run that program again, or use garrison predict");
  }

  @Override
  public Dataset train() {
    throw unavailable();
  }

  @Override
  public Dataset test() {
    throw unavailable();
  }

  @Override
  public Model model() {
    throw unavailable();
  }

  @Override
  public int batchSize() {
    throw unavailable();
  }

  @Override
  public int evalBatchSize() {
    throw unavailable();
  }

  @Override
  public Partition partition() {
    throw unavailable();
  }
}
