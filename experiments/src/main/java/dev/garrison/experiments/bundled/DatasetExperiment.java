package dev.garrison.experiments.bundled;

import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.JvmModel;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.arrays.SuppliedData;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.objectives.Objective;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The base class of an experiment that supplies its data and a default model. Its constructor takes
 * {@code @ArgGroup Options options} and a {@link PluginRegistry}, and passes both on. Users can
 * then choose the batch size, the partition, validation, class weights, another model and an
 * objective. Immutable and thread-safe.
 */
public abstract class DatasetExperiment implements Experiment {
  private final Options options;
  private final Split data;
  private final Model model;
  private final Partition partition;

  /** Why the default model does not fit. It matters only to callers that use that model. */
  private final Optional<String> misfit;

  /**
   * Holds out a fifth of the examples for tests, the same in every process. The arrays of {@code
   * Dataset.of} are standardized by the other rows.
   *
   * @param model the net unless the user chooses another
   */
  protected DatasetExperiment(
      Options options, PluginRegistry registry, Dataset examples, Model model) {
    this(
        options,
        registry,
        () ->
            new SuppliedData(examples, Optional.empty())
                .split(TestShare.DEFAULTS, Optional.empty()),
        Optional.of(model));
  }

  /**
   * Holds out a fifth of the examples for tests, and takes the default model by its name.
   *
   * @param model as {@code --model} takes it, such as {@code mlp,hidden:32}
   */
  protected DatasetExperiment(
      Options options, PluginRegistry registry, Dataset examples, String model) {
    this(options, registry, examples, model(PluginSpec.parse(model), registry));
  }

  /**
   * Takes separate test examples. The arrays of {@code Dataset.of} are standardized by the training
   * rows.
   */
  protected DatasetExperiment(
      Options options, PluginRegistry registry, Dataset train, Dataset test, Model model) {
    this(
        options,
        registry,
        () ->
            new SuppliedData(train, Optional.of(test)).split(TestShare.DEFAULTS, Optional.empty()),
        Optional.of(model));
  }

  /** Takes separate test examples, and the default model by its name. */
  protected DatasetExperiment(
      Options options, PluginRegistry registry, Dataset train, Dataset test, String model) {
    this(options, registry, train, test, model(PluginSpec.parse(model), registry));
  }

  /** Without a model, the default is that of a table. */
  DatasetExperiment(
      Options options, PluginRegistry registry, Supplier<Split> source, Optional<Model> model) {
    this(
        "data",
        shape ->
            model
                .map(own -> own.getClass().getName())
                .orElse(shape.isClassification() ? "logistic" : "linregnet"),
        model,
        options,
        registry,
        source);
  }

  /**
   * Names are resolved before the data is made, so that a misspelt one is told at once.
   *
   * @param name of the experiment, for messages
   * @param ownModel the net unless the user chose one
   * @throws UserException for an unknown model or partition, or a chosen model that does not fit
   */
  DatasetExperiment(
      String name,
      String ownModel,
      Options options,
      PluginRegistry registry,
      Supplier<Split> source) {
    this(name, shape -> ownModel, options, registry, source);
  }

  /**
   * As the other constructor.
   *
   * @param ownModel the net for data of a shape unless the user chose one
   */
  DatasetExperiment(
      String name,
      Function<DataShape, String> ownModel,
      Options options,
      PluginRegistry registry,
      Supplier<Split> source) {
    this(name, ownModel, Optional.empty(), options, registry, source);
  }

  private DatasetExperiment(
      String name,
      Function<DataShape, String> ownModel,
      Optional<Model> built,
      Options options,
      PluginRegistry registry,
      Supplier<Split> source) {
    this.options = options;
    Optional<Model> chosen = options.model().map(spec -> model(spec, registry));
    partition = Partition.create(registry, options.partition());
    Optional<Objective> objective =
        options.objective().map(spec -> registry.create(Objective.KIND, spec, Bindings.none()));
    data = source.get();
    PluginSpec modelSpec =
        options.model().orElseGet(() -> PluginSpec.of(ownModel.apply(data.train().shape())));
    Model net = chosen.or(() -> built).orElseGet(() -> model(modelSpec, registry));
    misfit =
        net.fits(data.train().shape())
            ? Optional.empty()
            : Optional.of(misfit(name, modelSpec, data.train().shape(), registry));
    if (chosen.isPresent()) {
      checkFit();
    }
    model = objective.map(other -> trainedFor(name, net, other)).orElse(net);
  }

  @Override
  public final Dataset train() {
    return data.train();
  }

  @Override
  public final Dataset test() {
    return data.test();
  }

  @Override
  public final Optional<Path> place() {
    return data.place();
  }

  @Override
  public final Model model() {
    checkFit();
    return model;
  }

  private void checkFit() {
    if (misfit.isPresent()) {
      throw new UserException(misfit.get());
    }
  }

  @Override
  public final int batchSize() {
    return options.batchSize();
  }

  @Override
  public final int evalBatchSize() {
    return options.evalBatchSize();
  }

  @Override
  public final Partition partition() {
    return partition;
  }

  private static Model model(PluginSpec spec, PluginRegistry registry) {
    return registry.create(Model.KIND, spec, Bindings.none());
  }

  private Model trainedFor(String name, Model net, Objective objective) {
    String spec = options.objective().orElseThrow().toString();
    if (net instanceof ModelWithGradient || net instanceof JvmModel) {
      throw new UserException(
          "%s: objective %s: the model brings its own loss; leave objective out"
              .formatted(name, spec));
    }
    boolean classes = data.train().shape().isClassification();
    if (objective.isForClasses() != classes) {
      throw new UserException(
          "%s: objective %s is for %s, and the data have %s"
              .formatted(
                  name,
                  spec,
                  classes ? "real values" : "classes",
                  classes ? "classes" : "real values"));
    }
    return new TrainedFor(net, objective);
  }

  private static String misfit(
      String name, PluginSpec spec, DataShape shape, PluginRegistry registry) {
    List<String> fitting = fitting(shape, registry).toList();
    return "%s: model %s does not fit inputs of shape %s with %s; models that do: %s"
        .formatted(
            name,
            spec,
            shape.input(),
            shape.isClassification()
                ? shape.classes() + " classes"
                : shape.targets() == 1 ? "one real target" : shape.targets() + " real targets",
            fitting.isEmpty() ? "none" : String.join(", ", fitting));
  }

  /** Models that fit when built with their defaults; one that has no defaults is not judged. */
  private static Stream<String> fitting(DataShape shape, PluginRegistry registry) {
    return registry.list(Model.KIND).stream()
        .filter(model ->
            model.arguments().stream()
                .noneMatch(argument -> argument.defaultValue().equals("required")))
        .map(PluginDescription::name)
        .filter(candidate ->
            registry.create(Model.KIND, PluginSpec.of(candidate), Bindings.none()).fits(shape));
  }
}
