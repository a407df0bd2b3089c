package dev.garrison.runner.recommendation;

import com.google.common.collect.ImmutableSet;
import dev.garrison.core.ArgDescription;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.StandardArguments;
import dev.garrison.experiments.objectives.CrossEntropy;
import dev.garrison.experiments.partitions.AllExamples;
import dev.garrison.experiments.partitions.ClassBalanced;
import dev.garrison.experiments.partitions.Holdout;
import dev.garrison.experiments.partitions.Iid;
import dev.garrison.experiments.partitions.PytorchIid;
import dev.garrison.experiments.partitions.ValidationSplit;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.tensors.Tensors;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.runner.config.Balancing;
import dev.garrison.runner.options.Flags;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Evens out the workers' mixes of classes, whose differences leave an attacker room to hide. */
final class ClassChoice {
  /** Partitions that deal at random, or that only hold examples out of another one. */
  private static final ImmutableSet<Class<?>> EVEN =
      ImmutableSet.of(
          Iid.class,
          AllExamples.class,
          PytorchIid.class,
          Holdout.class,
          ValidationSplit.class,
          ClassBalanced.class);

  private static final String WEAKER =
      "the defence is weaker if the workers' mixes of classes differ";

  private ClassChoice() {}

  static void make(Choices run) {
    if (run.isShortForm() && partition(run).filter(ClassChoice::isEven).isPresent()) {
      // One file that is dealt evenly needs no balancing, so it need not be read again
      return;
    }
    Experiment experiment = run.experiment();
    if (experiment instanceof Tensors) {
      run.notes.add(noteOnPythonSites(run));
      return;
    }
    Optional<PluginSpec> partition = partition(run);
    if ((dealsEvenly(run) && !run.workersOwnData())
        || Flags.CLASS_WEIGHTS.find(run.given).filter("none"::equals).isPresent()) {
      return;
    }
    if (ComputedInPython.hasClient(experiment.model())) {
      run.notes.add(
          "your client draws its own batches, and the defence is weaker if the workers' data differ");
      return;
    }
    DataShape shape = experiment.train().shape();
    BatchOrder order = experiment.partition().order();
    if (!shape.isClassification() || shape.targets() != 1) {
      run.notes.add(
          "there are no classes to balance, so the defence is weaker if the workers' data differ");
    } else if (run.isPrivate()) {
      run.notes.add("--privacy rules out class weights, so " + WEAKER);
    } else if (experiment instanceof Federated
        || (partition.isPresent()
            && (order == BatchOrder.SHUFFLED || order == BatchOrder.BALANCED))) {
      run.choose(
          Flags.CLASS_WEIGHTS,
          suitsSoftBalancing(run) ? Flags.SOFT_BALANCING : Flags.BALANCED_TRAINING);
      warnOfWorkersWithFewClasses(run);
      run.notes.add(
          run.isOpen(Flags.CLASS_WEIGHTS) || Balancing.read(run.given).isUndone()
              ? "the workers' data may differ, so their classes are balanced in training, and the probabilities are corrected to the true class shares; --class-weights balanced favours rare classes in predictions too, and none turns balancing off"
              : "with --class-weights balanced, predicted probabilities are those of equally common classes; soft corrects them");
    } else if (order != BatchOrder.BALANCED) {
      run.warnings.add(
          "this experiment draws its own batches, so "
              + WEAKER
              + "; balance them in its partition");
    }
  }

  /** Returns whether the partition gives all workers the same mix of classes. */
  static boolean dealsEvenly(Choices run) {
    return partition(run)
        .map(ClassChoice::isEven)
        .orElseGet(() -> run.experiment().partition() instanceof Iid);
  }

  /** Only the names of its labels tell the server that a model of tensors is a classifier. */
  private static String noteOnPythonSites(Choices run) {
    String note = "sites draw their own batches, and the defence is weaker if their data differ";
    if (run.isPrivate()) {
      return note;
    }
    return note
        + (run.experiment().model() instanceof Graphless model && !model.labels().isEmpty()
            ? "; train with garrison.torch.soft_balancing there"
            : "; for a classifier, docs/reference/python.md has a remedy");
  }

  /** Empty if the experiment has no such argument, which class weights would need. */
  private static Optional<PluginSpec> partition(Choices run) {
    PluginSpec spec = run.config.experiment();
    PluginDescription plugin = run.registry.describe(Experiment.KIND, spec.name());
    String name = Flags.PARTITION.name();
    for (ArgDescription argument : plugin.arguments()) {
      if (argument.name().equals(name) && argument.type().equals("plugin")) {
        return Optional.of(
            PluginSpec.parse(spec.args().getOrDefault(name, argument.defaultValue())));
      }
    }
    return Optional.ofNullable(StandardArguments.in(run.registry, spec).get(name))
        .map(PluginSpec::parse);
  }

  private static boolean isEven(PluginSpec partition) {
    String inner = partition.args().get("of");
    return EVEN.stream().anyMatch(partition::isOneOf)
        && (inner == null || isEven(PluginSpec.parse(inner)));
  }

  /** Soft balancing brings its own offset, so it must not replace a user's offset or order. */
  private static boolean suitsSoftBalancing(Choices run) {
    Experiment experiment = run.experiment();
    return !Flags.LOGIT_OFFSET.isGiven(run.given)
        && experiment.partition().order() == BatchOrder.SHUFFLED
        && takesOffsets(experiment.model(), experiment.train().shape());
  }

  private static boolean takesOffsets(Model model, DataShape shape) {
    if (model instanceof ComputedInPython python) {
      return python.takesOffsets();
    }
    return !(model instanceof ModelWithGradient) && model.objective(shape) instanceof CrossEntropy;
  }

  private static void warnOfWorkersWithFewClasses(Choices run) {
    Dataset data = run.experiment().train();
    int workers = run.config.population().workers();
    int few = Math.min(2, data.shape().classes() - 1);
    long narrow =
        run.shares(data).orElse(List.of()).stream()
            .filter(
                shard -> IntStream.of(shard).mapToDouble(data::target).distinct().count() <= few)
            .count();
    if (narrow > workers / 2) {
      run.warnings.add(
          "%d of the %d workers lack a class and have only one or two, so no defence is known to be both safe and accurate; mix their data, or compare defences with garrison advise"
              .formatted(narrow, workers));
    }
  }
}
