package dev.garrison.runner.recommendation;

import com.google.common.base.Suppliers;
import com.google.common.math.LongMath;
import com.google.common.primitives.Doubles;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Weight;
import dev.garrison.experiments.imported.ImportedModel;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.traits.Graphless;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.optimizers.Sgd;
import dev.garrison.runner.optimizers.Sgdw;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.WorkerPlan;
import dev.garrison.runner.transport.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/** A run whose defence is being chosen, and the choices so far. One thread. */
final class Choices {
  final PluginRegistry registry;
  final RunConfig config;
  final OptionValues given;
  final RunKind kind;
  final List<String> notes = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  private final Supplier<Experiment> experiment;

  private OptionValues chosen = OptionValues.none();

  Choices(
      PluginRegistry registry, RunConfig config, RunKind kind, Supplier<Experiment> experiment) {
    this.kind = kind;
    this.registry = registry;
    this.config = config;
    this.experiment = Suppliers.memoize(experiment::get);
    given = config.options();
  }

  /** Returns a copy with the choices so far, on which further ones can be tried. */
  Choices copy() {
    Choices copy = new Choices(registry, config, kind, experiment);
    copy.chosen = chosen;

    return copy;
  }

  Experiment experiment() {
    return experiment.get();
  }

  Codec codec() {
    return Flags.CODEC.blamedFor(() -> ChosenCodec.of(registry, config.codec())).codec();
  }

  OptionValues chosen() {
    return chosen;
  }

  /** Whether the trainer takes an option, and the user has said nothing about it. */
  boolean isOpen(RunOption<?> option) {
    return !config.isGiven(option) && option.feature().map(config.abilities()::allows).orElse(true);
  }

  void choose(RunOption<?> option, Object value) {
    if (isOpen(option)) {
      chosen = chosen.with(option.name(), value);
    }
  }

  void choose(DefenceSpec defence) {
    for (RunOption<?> option : DefenceSpec.OPTIONS) {
      for (String name : option.names()) {
        if (isOpen(option) && defence.options().has(name)) {
          chosen = chosen.with(name, defence.options().all(name));
        }
      }
    }
  }

  /** Repeats a given option among the choices, if a stored run has the same. */
  void restate(RunOption<?> option, OptionValues stored) {
    List<String> values = stored.all(option.name());
    if (!values.isEmpty() && values.equals(given.all(option.name()))) {
      chosen = chosen.with(option.name(), values);
    }
  }

  /** Replaces a plain number too. */
  void schedule(FallingRate rate) {
    chosen = chosen.with(Flags.LEARNING_RATE.name(), rate.spec());
  }

  /** The learning rate, if it is given as a plain number. The schedule refuses a senseless one. */
  Optional<Double> givenPeak() {
    return given
        .text(Flags.LEARNING_RATE.name())
        .filter(text -> !given.has(Flags.LEARNING_RATE.argsName()))
        .map(text -> Doubles.tryParse(text.strip()))
        .filter(rate -> rate >= 0 && Double.isFinite(rate));
  }

  /** Puts a pre-aggregator before the chosen ones. */
  void prependStage(String stage) {
    List<String> later = chosen.all(Flags.PRE_AGGREGATORS.name());
    chooseStages(Stream.concat(Stream.of(stage), later.stream()).toList());
  }

  /** Replaces the chosen pre-aggregators, and lists them before the rule. */
  void chooseStages(List<String> stages) {
    String name = Flags.PRE_AGGREGATORS.name();
    chosen = OptionValues.none().with(name, stages).with(chosen).with(name, stages);
  }

  boolean balancesClasses() {
    return experiment().train().shape().isClassification()
        && experiment().train().shape().targets() == 1
        && Flags.CLASS_WEIGHTS
            .find(given.with(chosen))
            .filter(mode -> !mode.equals("none"))
            .isPresent();
  }

  /** Returns whether sites have all the examples, also those for testing. */
  boolean lacksServerData() {
    return experiment() instanceof Federated sites && sites.serverData().isEmpty();
  }

  /** Returns whether the optimizer is SGD without momentum, with or without weight decay. */
  boolean usesPlainSgd() {
    return registry.isOneOf(config.optimizer(), Sgd.class, Sgdw.class);
  }

  boolean isRegression() {
    return !experiment().train().shape().isClassification();
  }

  List<Weight> weights() {
    return experiment().model().weights(experiment().train().shape());
  }

  /** Returns whether the model has one layer, and so no hidden units. */
  boolean isLinear() {
    return weights().stream().filter(weight -> weight.shape().size() > 1).count() <= 1
        && weights().size() <= 2;
  }

  /** Returns whether the initial weights come from the user, and so may be pretrained. */
  boolean bringsOwnWeights() {
    return experiment().model() instanceof Graphless
        || experiment().model() instanceof ImportedModel;
  }

  /** Other weights are drawn, so they fit only by chance, and the run draws them anew. */
  boolean startsFromOwnWeights() {
    return bringsOwnWeights() || HostFlags.INIT_FROM.isGiven(given);
  }

  boolean isShortForm() {
    return kind != RunKind.FULL_FORM;
  }

  boolean isPrivate() {
    return config.isPrivate();
  }

  /** Whether workers send differences of models, and not gradients. */
  boolean sendsDeltas() {
    return config.sendsDeltas();
  }

  /** Whether the training examples are with the workers, whose claims about them must not count. */
  boolean workersOwnData() {
    return experiment() instanceof Federated
        || experiment().train().access() == ExampleAccess.STREAMED;
  }

  /** Whether the data are a server's own, so that their size and labels may affect a choice. */
  boolean mayReadData() {
    return config.isServed() && !workersOwnData();
  }

  /**
   * Returns whether measurements may affect a choice. A private run may measure nothing outside its
   * budget, and no member of an ensemble may affect another.
   */
  boolean mayMeasure() {
    return config.isServed() && !isPrivate();
  }

  /** The step at which the run will end; 0 if it has no end. */
  long lastStep(long firstStep) {
    RunConfig counted = config.inStepsBy(this::stepsFor);
    if (counted.resuming().untilStep() > 0) {
      return counted.resuming().untilStep();
    }
    return counted.maxSteps() > 0 ? LongMath.saturatedAdd(firstStep, counted.maxSteps()) : 0;
  }

  /**
   * Deals examples to the workers by a fixed seed, so that runs which differ in their seeds or
   * attackers get the same defence. Returns empty if the server may not, or the partition fails.
   */
  Optional<List<int[]>> shares(Dataset data) {
    try {
      int workers = config.population().workers();
      return mayReadData()
          ? Optional.of(List.of(experiment().partition().assign(data, workers, new Seed(0))))
          : Optional.empty();
    } catch (IllegalArgumentException | UserException e) {
      // A partition may suit only the workers that compute. If it suits none, the run reports it.
      LogManager.getLogger().debug("the workers' shares are unknown: {}", e.getMessage());
      return Optional.empty();
    }
  }

  /** Returns parts without workers, which the caller closes. */
  TrainerParts parts() {
    return parts(config);
  }

  private TrainerParts parts(RunConfig variant) {
    Transport unused =
        run -> {
          throw new IllegalStateException("choosing a defence needs no workers");
        };
    return new TrainerParts(registry, variant, unused, new StopSignal(), experiment());
  }

  private long stepsFor(long epochs) {
    try (TrainerParts parts = parts(AttackerDataChoice.complete(config, experiment))) {
      return new WorkerPlan(parts, Participation.of(config)).stepsFor(epochs);
    }
  }
}
