package dev.garrison.runner.recommendation.task;

import com.google.common.primitives.Ints;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.sources.SourceWorkers;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.bundled.Npz;
import dev.garrison.experiments.models.JvmLogistic;
import dev.garrison.experiments.models.LinearRegression;
import dev.garrison.experiments.models.Logistic;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.optimizers.Distsgd;
import dev.garrison.runner.optimizers.Optimizer;
import dev.garrison.runner.optimizers.Sgd;
import dev.garrison.runner.optimizers.Sgdw;
import dev.garrison.runner.options.Abilities;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.options.Scope;
import dev.garrison.runner.recommendation.FallingRate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Completes the task of a short form, whose defence is left to the recommendation. What the user
 * gave stays, and the other choices adapt to it. After a change here, run
 * benchmarks/peers/short_form.py. Used once.
 */
final class ChosenOptions {
  private static final String SMALL_CNN = "cnn,conv1:16,conv2:32,dense1:64";

  private final PluginRegistry registry;
  private final OptionValues given;
  private final DataSummary data;
  private final Abilities trainer;
  private final Optional<Recipe> recipe;
  private final Optional<EarlierRun> earlier;

  /** The experiment's arguments, with those that the user gave as options. */
  private final Map<String, String> arguments;

  private OptionValues chosen = OptionValues.none();

  ChosenOptions(
      PluginRegistry registry,
      OptionValues given,
      DataSummary data,
      Optional<Recipe> recipe,
      Optional<EarlierRun> earlier) {
    this.recipe = recipe;
    this.earlier = earlier;
    this.registry = registry;
    this.given = given;
    this.data = data;
    trainer = Abilities.ofTrainer(given);
    arguments = new HashMap<>(data.experiment().args());
    Flags.SHORTHANDS.forEach(key -> given.text(key).ifPresent(value -> arguments.put(key, value)));
  }

  /** The chosen options, followed by the given ones. */
  OptionValues all() {
    chosen = chosen.with(Flags.EXPERIMENT.alias().orElseThrow(), experiment());
    String model = arguments.getOrDefault(Flags.MODEL.name(), model());
    choose(Flags.MODEL, model);
    choose(Flags.BATCH_SIZE, batchSize());
    if (data.hasSources()) {
      SourceWorkers choice = sourceWorkers(given, data);
      chooseWorkers(choice.workers(), choice.f());
    } else {
      // A vote and a privacy budget both hold only if each example has one worker
      boolean disjoint = trainer.declares(Feature.ENSEMBLE) || Flags.PRIVACY.isGiven(given);
      choose(Flags.PARTITION, disjoint ? "iid" : "all-examples");
      int workers = workers();
      chooseWorkers(workers, Math.min((workers - 1) / 2, Math.max(tolerated(), (workers - 3) / 4)));
    }
    // With local steps the server applies model deltas, which its defaults suit. An ensemble gets
    // the recommended rate
    if (!Flags.LOCAL_STEPS.isGiven(given) && !trainer.declares(Feature.ENSEMBLE)) {
      chooseUpdate(isLinear(model));
    }
    recipe.ifPresent(this::follow);
    chooseLength();
    earlier.ifPresent(this::inherit);
    return chosen.with(given);
  }

  private void follow(Recipe best) {
    // A penalty on the intercept would pull the classes' shares towards equal ones
    choose(
        Flags.OPTIMIZER,
        adam(best.weightDecay()) + ",undecayed:" + Math.max(1, data.shape().classes()));
    chooseRate(best.rate(), best.halfLife(given));
    if (best.l1() > 0) {
      choose(Flags.L1_REGULARIZE, FallingRate.roundedText(best.l1()));
    }
    if (best.balanced()) {
      choose(Flags.CLASS_WEIGHTS, "balanced");
    }
  }

  private void inherit(EarlierRun run) {
    for (RunOption<?> option : run.settled()) {

      chosen = chosen.without(Set.of(option.alias().orElse(option.name())));
      List<String> stored = run.options().all(option.name());
      // The recommendation takes the stored defence itself, and extends a schedule that has ended
      if (stored.size() == 1 && !(isRecommended() && DefenceSpec.OPTIONS.contains(option))) {
        choose(option, stored.get(0));
      }
    }
  }

  private boolean isRecommended() {
    return trainer.allows(Feature.SERVER_RULE) && !Flags.AGGREGATOR.isGiven(given);
  }

  private PluginSpec experiment() {
    PluginSpec spec = ImageReading.complete(data.experiment(), given, earlier);
    if (registry.isOneOf(spec, Npz.class) && data.shape().targets() == 1) {
      return spec.set("scale", arguments.getOrDefault("scale", "true"));
    }
    return spec;
  }

  private String model() {
    DataShape shape = data.shape();
    Optional<String> settled =
        earlier
            .flatMap(run -> run.options().text(Flags.MODEL.name()))
            .or(() ->
                recipe
                    .filter(best -> best.isNet() || !shape.isClassification())
                    .map(Recipe::model));
    if (settled.isPresent()) {
      return settled.get();
    } else if (shape.targets() > 1) {
      return "char-gru";
    } else if (!shape.isClassification()
        && data.hasSources()
        && trainer.declares(Feature.ENSEMBLE)) {
      // No source's size may change another worker's model
      return "linear-regression";
    } else if (!shape.isClassification()) {
      // With fewer rows, a hidden layer does worse than none where the truth is linear
      return data.examples() >= 1000L * Math.max(10, shape.features())
          ? "linregnet"
          : "linear-regression";
    } else if (data.isFlat()) {
      return arguments.containsKey("objective") || HostFlags.TRANSPORT.isGiven(given)
          ? "logistic"
          : "jvm-logistic";
    }
    return registry.create(Model.KIND, PluginSpec.parse(SMALL_CNN), Bindings.none()).fits(shape)
        ? SMALL_CNN
        : "mlp";
  }

  /** Robust rules take a class that most batches lack for an outlier, so batches hold two of it. */
  int batchSize() {
    if (trainer.declares(Feature.ENSEMBLE)) {
      // No worker's labels may affect another's batches
      return 32;
    } else if (Flags.PRIVACY.isGiven(given)) {
      // The rate decides a sample's size, and the batch size only divides its sum
      int workers = data.hasSources() ? sourceWorkers(given, data).workers() : workers();
      return (int) Math.ceil(Flags.PRIVACY.get(given).rate() * data.examples() / workers);
    }
    int least = data.hasSources() ? 64 : data.isFlat() ? 128 : 16;
    int wanted =
        Ints.constrainToRange(
            (int) Math.ceil(2 / data.rarestShare()), least, data.hasWideText() ? 128 : 4 * least);
    return Math.min(
        wanted,
        Math.max(
            1, data.examples() / (data.hasSources() ? sourceWorkers(given, data).workers() : 2)));
  }

  /** Returns the workers and f for a table with sources, as far as the user has left them open. */
  static SourceWorkers sourceWorkers(OptionValues given, DataSummary data) {
    Optional<Integer> workers = Flags.NB_WORKERS.find(given);
    String key = Flags.PARTITION.name();
    String partition = given.text(key).orElse(data.experiment().args().getOrDefault(key, ""));
    Function<Optional<Integer>, SourceWorkers> choice =
        f ->
            Abilities.ofTrainer(given).declares(Feature.ENSEMBLE)
                ? SourceWorkers.byName(
                    data.train().rowSources().orElseThrow().names().size(), workers, f)
                : SourceWorkers.of(data.allRows(), BySource.isChecked(partition), workers, f);
    SourceWorkers usual = choice.apply(Flags.NB_DECL_BYZ_WORKERS.find(given));
    int attackers = Flags.NB_REAL_BYZ_WORKERS.get(given) + Flags.NB_LOCAL_BYZ_WORKERS.get(given);
    return attackers > usual.f() && !Flags.NB_DECL_BYZ_WORKERS.isGiven(given)
        ? choice.apply(Optional.of(attackers))
        : usual;
  }

  private int tolerated() {
    int attackers = Flags.NB_REAL_BYZ_WORKERS.get(given) + Flags.NB_LOCAL_BYZ_WORKERS.get(given);
    return Math.max(1, Flags.NB_DECL_BYZ_WORKERS.find(given).orElse(attackers));
  }

  /** Every rule works with n = 4f + 3. */
  private int workers() {
    return Flags.NB_WORKERS.find(given).orElse(Ints.saturatedCast(4L * tolerated() + 3));
  }

  private void chooseWorkers(int workers, int f) {
    if (!HostFlags.PEERS.isGiven(given)) {
      choose(Flags.NB_WORKERS, workers);
    }
    if (trainer.allows(Feature.SERVER_RULE) || trainer.declares(Feature.ENSEMBLE)) {
      choose(Flags.NB_DECL_BYZ_WORKERS, f);
    }
  }

  private boolean followsGradientSize(PluginSpec optimizer) {
    return registry.isOneOf(optimizer, Sgd.class, Sgdw.class, Distsgd.class);
  }

  /** Returns whether a model is one of the bundled linear ones. */
  static boolean isLinear(String model) {
    return PluginSpec.parse(model)
        .isOneOf(Logistic.class, JvmLogistic.class, LinearRegression.class);
  }

  private void chooseUpdate(boolean linear) {
    Optional<PluginSpec> own = Flags.OPTIMIZER.find(given);
    boolean hasMomentum =
        own.filter(
                spec -> registry.create(Optimizer.KIND, spec, Bindings.none()).workerMomentum() > 0)
            .isPresent();
    // Without a recommended defence, nothing else would replace the momentum that Adam lacks here
    if (!isRecommended()
        && !hasMomentum
        && !Flags.ASSIGNMENT.isGiven(given)
        && !Flags.AUDIT.isGiven(given)) {
      choose(Flags.WORKER_MOMENTUM, 0.9);
    }
    choose(Flags.OPTIMIZER, adam(weightDecay(linear)));
    double rate = Recipe.linear(data).rate() / (linear ? 1 : 5);
    if (!trainer.allows(Feature.SERVER_RULE) || own.filter(this::followsGradientSize).isPresent()) {
      // These follow the gradient's size
      choose(
          Flags.LEARNING_RATE,
          "fixed,initial-rate:" + (data.shape().isClassification() && data.isFlat() ? 0.1 : 0.01));
    } else {
      chooseRate(
          data.shape().targets() > 1 ? 0.003 : rate,
          linear && data.examples() < 20_000 ? 200 : 600);
    }
  }

  /** The workers' momentum takes the place of Adam's own. */
  static String adam(double weightDecay) {
    return "adam,adam-beta1:0,opt-epsilon:1e-6,weight-decay:"
        + FallingRate.roundedText(weightDecay);
  }

  private void chooseRate(double rate, int halfLife) {
    choose(Flags.LEARNING_RATE, schedule(FallingRate.roundedText(rate), halfLife));
  }

  static String schedule(String initialRate, int halfLife) {
    return "exponential,initial-rate:" + initialRate + ",decay-rate:0.5,decay-step:" + halfLife;
  }

  private double weightDecay(boolean linear) {
    if (!linear) {
      return data.isFlat()
          ? (data.shape().isClassification() ? 5.0 : 20.0) / data.distinct()
          : 1e-4;
    }
    return Recipe.linear(data).weightDecay();
  }

  /**
   * The length of a run that trains on all rows, since cross-validation has settled its penalties.
   * Empty if its course may differ from the trials', so that it has to stop by validation.
   */
  private Optional<Long> fixedLength() {
    if (trainer.declares(Feature.ENSEMBLE)) {
      // Stopping by the vote's validation loss would void the certificate
      return Optional.of(1000L);
    }
    if (Flags.anyGiven(
        given,
        Flags.VALIDATION_SHARE,
        Flags.VALIDATION_DELTA,
        Flags.EARLY_STOPPING,
        Flags.KEEP_BEST)) {
      return Optional.empty();
    } else if (earlier.filter(EarlierRun::trainsOnAll).isPresent()
        && data.canValidate()
        && !HostFlags.PEERS.isGiven(given)) {
      return Optional.of(
          earlier.get().options().whole(Flags.UNTIL_STEP.name(), Recipe.linear(data).steps()));
    }
    boolean usual =
        !Flags.hasLength(given)
            && !Flags.anyGiven(
                given,
                Flags.ATTACK,
                Flags.LOCAL_ATTACK,
                Flags.TRAINER,
                Flags.CODEC,
                Flags.LEARNING_RATE);
    return recipe.filter(best -> usual).map(best -> (long) best.steps());
  }

  private void chooseLength() {
    int delta = data.isFlat() ? 200 : 50;
    Optional<Long> fixed = fixedLength();
    if (fixed.isEmpty()
        && !HostFlags.PEERS.isGiven(given)
        && Flags.VALIDATION_SHARE.find(given).map(share -> share > 0).orElse(data.canValidate())) {
      choose(Flags.VALIDATION_SHARE, 0.1);
      choose(Flags.VALIDATION_DELTA, delta);
      choose(Flags.EARLY_STOPPING, (data.isFlat() ? 3 : 5) * delta);
      chosen = chosen.with(Flags.KEEP_BEST.name(), List.of());
    }
    if (!Flags.hasLength(given)) {
      if (Flags.in(Scope.EVALUATION).stream().noneMatch(given::has)) {
        choose(Flags.EVALUATION_DELTA, delta);
      }
      // In a named folder, the same command then completes an interrupted run
      choose(
          HostFlags.CHECKPOINT_DIR.get(given).isPresent() ? Flags.UNTIL_STEP : Flags.MAX_STEP,
          fixed.orElse(!data.canValidate() ? 5L * delta : data.isFlat() ? 5000 : 3000));
    }
  }

  private void choose(RunOption<?> option, Object value) {
    if (option.isGiven(given)
        || arguments.containsKey(option.name())
        || !option.feature().map(trainer::allows).orElse(true)) {
      return;
    }
    chosen =
        chosen.with(
            option.alias().orElse(option.name()),
            given.has(option.argsName()) ? withoutGivenArguments(option, value.toString()) : value);
  }

  /** An option like {@code --optimizer-args} overrides single arguments of the chosen plugin. */
  private PluginSpec withoutGivenArguments(RunOption<?> option, String value) {
    PluginSpec spec = PluginSpec.parse(value);
    PluginSpec own = OptionValues.spec(option.name(), spec.name(), given.all(option.argsName()));
    return spec.without(own.args().keySet().stream().map(key -> key.replace('_', '-')).toList());
  }
}
