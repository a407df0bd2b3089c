package dev.garrison.runner.config;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.arrays.SuppliedData;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.stored.StoredData;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Configures a run from a Java program. Each method sets the option of {@code bin/runner} that its
 * comment names; options that are not set have their defaults. If a method is called twice, the
 * last call counts. Every method returns this object. One thread.
 *
 * <p>Plugins are named as on the command line: {@code trimmed-mean}, {@code mnist,model:mlp}, or
 * the full name of a class on the class path.
 */
public final class RunConfigBuilder {
  private OptionValues options = OptionValues.none();
  private Optional<SuppliedData> data = Optional.empty();
  private Optional<Model> model = Optional.empty();

  RunConfigBuilder() {}

  /**
   * Builds the configuration.
   *
   * @throws UserException if an option is missing, wrong, or has no effect with the others; the
   *     message names it
   */
  public RunConfig build() {
    if (data.isPresent() || model.isPresent()) {
      throw new UserException(
          "a RunConfig cannot hold data or a Model object; pass the builder itself to Training.fit, without build()");
    }
    StoredData.refuseInNewRun(options);
    return RunConfig.of(options);
  }

  /** Builds the configuration of a run whose registry provides the {@link #objects}. */
  @Internal
  public RunConfig buildWithObjects() {
    if (data.isEmpty() && model.isPresent()) {
      throw new UserException(
          "a Model object needs data(…); with a named experiment, make the model a plugin and give its class name");
    }
    StoredData.refuseInNewRun(options);
    return RunConfig.of(
        data.isPresent() ? SuppliedDataOptions.of(options, data.get(), model) : options);
  }

  /** Returns the data and the model that were given as objects. */
  @Internal
  public Bindings objects() {
    Bindings ofData =
        data.map(given -> Bindings.none().with(SuppliedData.class, given)).orElse(Bindings.none());
    return model.map(given -> ofData.with(Model.class, given)).orElse(ofData);
  }

  /**
   * Trains on a program's own examples, in this process. A fifth is held out for tests, and the
   * arrays of {@code Dataset.of} are standardized like a table. Pass this builder to {@code
   * Training.fit}.
   */
  public RunConfigBuilder data(Dataset examples) {
    data = Optional.of(new SuppliedData(examples, Optional.empty()));
    return this;
  }

  /** Like {@link #data(Dataset)}, with separate test examples. */
  public RunConfigBuilder data(Dataset train, Dataset test) {
    data = Optional.of(new SuppliedData(train, Optional.of(test)));
    return this;
  }

  /**
   * The net, {@code --model}, like {@code mlp,hidden:32}. For {@link #data(Dataset)}, the default
   * is {@code logistic}, or {@code linregnet} for a regression.
   */
  public RunConfigBuilder model(String spec) {
    model = Optional.empty();
    return plugin(Flags.MODEL, spec);
  }

  /** The program's own net for its {@link #data(Dataset)}. */
  public RunConfigBuilder model(Model net) {
    model = Optional.of(net);
    options = options.without(Set.of(Flags.MODEL.name()));
    return this;
  }

  /** The data and model to train, {@code --experiment}; {@code digits} by default. */
  public RunConfigBuilder experiment(String spec) {
    return plugin(Flags.EXPERIMENT, spec);
  }

  /**
   * The gradient aggregation rule, {@code --aggregator}. With only {@link #declaredByzantine}, the
   * run chooses the recommended defence.
   */
  public RunConfigBuilder aggregator(String spec) {
    return plugin(Flags.AGGREGATOR, spec);
  }

  /** Jars and class folders with more plugins, {@code --plugins}. */
  public RunConfigBuilder plugins(Path... places) {
    return set(Flags.PLUGINS, Arrays.stream(places).map(Path::toString).toList());
  }

  /**
   * The pre-aggregators that process the proposals before the rule, in order, {@code
   * --pre-aggregators}.
   */
  public RunConfigBuilder preAggregators(String... specs) {
    Arrays.stream(specs).forEach(PluginSpec::parse);
    return set(Flags.PRE_AGGREGATORS, List.of(specs));
  }

  /** The optimizer that applies the aggregate, {@code --optimizer}; {@code sgd} by default. */
  public RunConfigBuilder optimizer(String spec) {
    return plugin(Flags.OPTIMIZER, spec);
  }

  /** The learning-rate schedule, {@code --learning-rate}, like {@code fixed,initial-rate:0.1}. */
  public RunConfigBuilder learningRate(String spec) {
    return plugin(Flags.LEARNING_RATE, spec);
  }

  /** The encoding of proposals, {@code --codec}; {@code float32} by default. */
  public RunConfigBuilder codec(String spec) {
    return plugin(Flags.CODEC, spec);
  }

  /** The number n of workers, {@code --nb-workers}; required. */
  public RunConfigBuilder workers(int n) {
    return set(Flags.NB_WORKERS, n);
  }

  /** How many Byzantine workers the rule has to withstand, {@code --nb-decl-byz-workers}. */
  public RunConfigBuilder declaredByzantine(int f) {
    return set(Flags.NB_DECL_BYZ_WORKERS, f);
  }

  /**
   * What the Byzantine workers do, {@code --attack} and {@code --nb-real-byz-workers}.
   *
   * @param count how many there are; the seed chooses them
   */
  public RunConfigBuilder attack(String spec, int count) {
    return plugin(Flags.ATTACK, spec).set(Flags.NB_REAL_BYZ_WORKERS, count);
  }

  /** The workers that run the {@link #attack}, {@code --byzantine-ids}. */
  public RunConfigBuilder byzantineIds(Collection<Integer> ids) {
    return set(Flags.BYZANTINE_IDS, Joiner.on(',').join(ids));
  }

  /**
   * What other faulty workers do, each on its own, {@code --local-attack} and {@code
   * --nb-local-byz-workers}.
   *
   * @param count how many there are; the seed chooses them
   */
  public RunConfigBuilder localAttack(String spec, int count) {
    return plugin(Flags.LOCAL_ATTACK, spec).set(Flags.NB_LOCAL_BYZ_WORKERS, count);
  }

  /** Workers known to be honest, {@code --trusted-workers}. */
  public RunConfigBuilder trustedWorkers(Collection<Integer> ids) {
    return set(Flags.TRUSTED_WORKERS, Joiner.on(',').join(ids));
  }

  /** The seed of every random choice, {@code --seed}; 0 by default. */
  public RunConfigBuilder seed(long seed) {
    return set(Flags.SEED, seed);
  }

  /** Momentum β in [0, 1) that each worker applies, {@code --worker-momentum}. */
  public RunConfigBuilder workerMomentum(double beta) {
    return set(Flags.WORKER_MOMENTUM, beta);
  }

  /**
   * Each worker makes local steps and sends the resulting change of the parameters, {@code
   * --local-steps} and {@code --local-learning-rate}.
   *
   * @param count number K of local steps, at least 1
   * @param learningRate schedule, like {@code fixed,initial-rate:0.1}
   */
  public RunConfigBuilder localSteps(int count, String learningRate) {
    return set(Flags.LOCAL_STEPS, count).plugin(Flags.LOCAL_LEARNING_RATE, learningRate);
  }

  /** Draws {@code count} workers for each step, {@code --participation}; all by default. */
  public RunConfigBuilder participants(int count) {
    return set(Flags.PARTICIPATION, count);
  }

  /** Weights each worker by its number of examples, {@code --weights examples}. */
  public RunConfigBuilder weightedByExamples() {
    return set(Flags.WEIGHTS, "examples");
  }

  /** The number of updates to make, {@code --max-step}; 0 for no limit, 10,000 by default. */
  public RunConfigBuilder steps(long steps) {
    return set(Flags.MAX_STEP, steps);
  }

  /** The number of epochs to train, {@code --max-epoch}, instead of {@link #steps}. */
  public RunConfigBuilder epochs(int epochs) {
    return set(Flags.MAX_EPOCH, epochs);
  }

  /**
   * The number of updates between evaluations, {@code --evaluation-delta}; negative for only the
   * last evaluation.
   */
  public RunConfigBuilder evaluateEvery(long steps) {
    return set(Flags.EVALUATION_DELTA, steps);
  }

  /**
   * Evaluates after every {@code epochs} epochs and waits for evaluations, {@code
   * --evaluation-epoch} and {@code --evaluation-wait}.
   */
  public RunConfigBuilder evaluateEveryEpochs(int epochs) {
    return set(Flags.EVALUATION_EPOCH, epochs).set(Flags.EVALUATION_WAIT, ImmutableList.of());
  }

  /** The seconds between checkpoints, {@code --checkpoint-period}. */
  public RunConfigBuilder checkpointEvery(double seconds) {
    return set(Flags.CHECKPOINT_PERIOD, seconds);
  }

  /**
   * The run's folder, {@code --checkpoint-dir}. If it has a run, that run is resumed. By default, a
   * new folder in {@code runs}.
   */
  public RunConfigBuilder runDir(Path dir) {
    return set(HostFlags.CHECKPOINT_DIR, dir);
  }

  /** Starts from the weights of a run's folder or an export, {@code --init-from}. */
  public RunConfigBuilder initFrom(Path runOrExport) {
    return set(HostFlags.INIT_FROM, runOrExport);
  }

  /** Writes no files, {@code --checkpoint-dir -}. */
  public RunConfigBuilder withoutFiles() {
    return set(HostFlags.CHECKPOINT_DIR, "-");
  }

  /** Replaces a run that {@link #runDir} has, {@code --overwrite}. */
  public RunConfigBuilder overwrite() {
    return set(HostFlags.OVERWRITE, ImmutableList.of());
  }

  /** Prints neither the progress nor the chosen options, {@code --no-progress}. */
  public RunConfigBuilder quiet() {
    return set(HostFlags.NO_PROGRESS, ImmutableList.of());
  }

  /**
   * Sets any option of a run by its name, for options without a method here.
   *
   * @param name as the command line takes it, like {@code server} or {@code lr}
   * @param values none for an option without a value
   */
  public RunConfigBuilder option(String name, String... values) {
    String option = FileSpellings.option(name);
    RunOptions.check(option);
    options = options.with(option, List.of(values));
    return this;
  }

  private RunConfigBuilder plugin(RunOption<?> option, String spec) {
    OptionValues.spec(option.name(), spec, ImmutableList.of());
    return set(option, spec);
  }

  private RunConfigBuilder set(RunOption<?> option, List<String> values) {
    options = options.with(option.name(), values);
    return this;
  }

  private RunConfigBuilder set(RunOption<?> option, Object value) {
    options = options.with(option.name(), value);
    return this;
  }
}
