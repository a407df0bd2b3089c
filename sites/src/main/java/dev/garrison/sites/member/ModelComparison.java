package dev.garrison.sites.member;

import com.google.common.math.LongMath;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.IndependentRows;
import dev.garrison.experiments.sites.PrivateExamples;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.experiments.sites.SiteRecipe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Scores a home's joint model and its alternatives on the site's own test examples. It opens no
 * connection. One thread.
 */
public final class ModelComparison implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final String SPLIT = "split.json";

  /**
   * How well one model does.
   *
   * @param method how it was made
   * @param score its accuracy, or for a regression its root mean squared error in the label's unit
   * @param balanced the mean recall of the classes that occur; empty for a regression
   */
  public record Outcome(String method, Estimate score, OptionalDouble balanced) {}

  private final HomeModels models;
  private final StoredTask stored;
  private final Experiment experiment;
  private final ModelValues joint;
  private final Replica replica;
  private final LocalTraining training;

  /**
   * Reads a home's model, and the site's examples as they are now.
   *
   * @param data empty for those that the site joined with
   * @param trusted whether the server's graph may do more than compute
   * @throws UserException if the home has no model, or the examples do not fit it
   */
  public ModelComparison(
      Path home, PluginRegistry registry, Optional<PluginSpec> data, boolean trusted, boolean gpu)
      throws IOException {
    HomeModels saved = new HomeModels(HomeFiles.existing(home).path());
    stored = saved.task();
    Task task = stored.task();
    SiteData source;
    Split examples;
    try {
      SiteData given = new SiteData(registry, data.orElse(stored.data()));
      source = ForeignFiles.hasOwnLedger(home) ? IndependentRows.of(given) : given;
      Path schema = saved.joint().resolve(Schema.FILE_NAME);
      examples =
          ForeignFiles.hasOwnLedger(home)
              ? readPrivately(source, schema, home)
              : read(source, schema, home);
    } catch (UserException e) {
      throw e.inOption("data");
    }
    models = saved.exportingFor(source);
    SitePolicy policy =
        new SitePolicy(registry, source, Integer.MAX_VALUE, trusted, gpu, Optional.empty());
    SiteRecipe recipe = policy.recipe(task, stored.files());
    Model model = policy.model(task, recipe);
    Experiment today = recipe.on(examples, model);
    experiment =
        ForeignFiles.hasOwnLedger(home) && !DataVersion.of(today).equals(stored.version())
            ? earlierSplit(source, saved.joint().resolve(Schema.FILE_NAME), home)
                .map(split -> recipe.on(split, model))
                .filter(earlier -> DataVersion.of(earlier).equals(stored.version()))
                .orElse(today)
            : today;
    DataVersion.of(experiment)
        .changeSince(stored.version())
        .ifPresent(change ->
            LOG.warn(
                "since the run, {}; if the joint model was trained on some of today's test examples, its scores are too good",
                change));
    joint = HomeModels.values(models.joint(), stored);
    replica = policy.replica(task, experiment);
    training = new LocalTraining(replica, experiment, new Seed(task.getSeed()));
  }

  private static Split readPrivately(SiteData data, Path schema, Path home) {
    PrivateExamples read =
        PrivateExamples.read(data, PrivacyLedger.read(home).budget().column(), schema);
    if (read.usableTrainingRows() == 0 || !read.hasUsableTests()) {
      throw new UserException(
          "no %s example can be used; correct what the warnings name"
              .formatted(read.hasUsableTests() ? "training" : "test"));
    }
    return read.data();
  }

  /** A table as 0.3.0 and 0.4.0 split it under a budget, so that their models get fair scores. */
  private static Optional<Split> earlierSplit(SiteData data, Path schema, Path home) {
    Map<String, String> given = data.spec().args();
    if (!data.kind().equals("csv")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          PrivacyLedger.read(home)
              .budget()
              .column()
              .filter(unit -> !given.containsKey("split-by") && !given.containsKey("test-file"))
              .map(unit -> data.with("split-by", unit))
              .orElse(data)
              .read(schema));
    } catch (UserException e) {
      LOG.debug("the report warns that the data have changed", e);
      return Optional.empty();
    }
  }

  /** Reads with a copy of the home's memory of the split, which other data would change. */
  private static Split read(SiteData data, Path schema, Path home) throws IOException {
    try (ScratchFolder copy = ScratchFolder.in(home, "new-")) {
      if (Files.exists(home.resolve(SPLIT))) {
        Files.copy(home.resolve(SPLIT), copy.resolve(SPLIT));
      }
      return data.readForScores(schema, copy.path());
    }
  }

  /** The site's examples and the model. */
  public Experiment experiment() {
    return experiment;
  }

  /** Whether the site has training examples other than its test examples. */
  public boolean canTrain() {
    return !experiment.train().fingerprint().equals(experiment.test().fingerprint());
  }

  /** How many gradients a site computed if it took part in every step. */
  public long gradientsOfTheRun() {
    return LongMath.saturatedMultiply(stored.step(), Math.max(1, stored.task().getLocalSteps()));
  }

  /** Scores the most common class of the training examples, or their mean. */
  public Outcome constant() {
    Dataset train = experiment.train();
    double[] answers = new double[experiment.test().size()];
    if (experiment.schema().label() instanceof Label.Classes classes) {
      int[] counts = new int[classes.names().size()];
      IntStream.range(0, train.size()).forEach(i -> counts[(int) train.target(i)]++);
      int common = Ints.indexOf(counts, Ints.max(counts));
      Arrays.fill(answers, common);
      return outcome("always \"" + PeerText.clean(classes.names().get(common)) + "\"", answers);
    }
    Arrays.fill(
        answers,
        IntStream.range(0, train.size()).mapToDouble(train::target).average().orElseThrow());
    return outcome("always the mean", answers);
  }

  /** Scores the run's result. */
  public Outcome joint() {
    return outcome(stored.step() + " steps of the federation", answers(joint));
  }

  /** Scores the server's model, if the home keeps it beside one with the site's own bias. */
  public Optional<Outcome> withoutOwnBias() throws IOException {
    Optional<Path> export = models.unfitted();
    if (export.isEmpty()) {
      return Optional.empty();
    }
    ModelValues delivered = HomeModels.values(export.get(), stored);
    return Optional.of(outcome("the server; predict --joint uses it", answers(delivered)));
  }

  /** Trains the same model from scratch and scores it; empty if that diverges. */
  public Optional<Outcome> alone(long steps, OptionalDouble rate) {
    return training.train(training.untrained(), steps, rate).map(result -> outcome(steps, result));
  }

  /**
   * Trains the joint model further and scores it; empty if that diverges.
   *
   * @param keep whether the home predicts with the result from now on
   */
  public Optional<Outcome> fineTuned(long steps, OptionalDouble rate, boolean keep)
      throws IOException {
    Optional<LocalTraining.Result> result = training.train(joint, steps, rate);
    if (keep && result.isPresent()) {
      models.saveFineTuned(experiment, result.get().model());
    }
    return result.map(some -> outcome(steps, some));
  }

  /**
   * Chooses a model without the test examples, has the home predict with it, and scores it.
   *
   * @throws java.util.concurrent.CancellationException once {@code stopped} is true; the home is
   *     then unchanged
   */
  public Outcome keepPersonal(BooleanSupplier stopped) throws IOException {
    PersonalModel chosen =
        new PersonalSearch(
                replica,
                experiment,
                gradientsOfTheRun(),
                new Seed(stored.task().getSeed()),
                stopped)
            .choose(experiment.train(), joint);
    models.savePersonal(experiment, chosen);
    return outcome(chosen.description(), answers(chosen.values));
  }

  /** A class or a value for each test example; NaN where the model has none. */
  private double[] answers(ModelValues model) {
    int classes = experiment.test().shape().classes();
    DoubleStream.Builder answers = DoubleStream.builder();
    try (Parameters tensors = model.tensors()) {
      replica.evaluate(
          tensors,
          experiment.test(),
          experiment.evalBatchSize(),
          (batch, outputs) -> {
            for (int i = 0; i < batch.size(); i++) {
              answers.add(
                  classes == 0
                      ? outputs[i]
                      : likeliest(Arrays.copyOfRange(outputs, i * classes, (i + 1) * classes)));
            }
          });
    }
    return answers.build().toArray();
  }

  private static double likeliest(float[] logits) {
    float most = Floats.max(logits);
    return Float.isNaN(most) ? Double.NaN : Floats.indexOf(logits, most);
  }

  private Outcome outcome(long steps, LocalTraining.Result result) {
    return outcome(steps + " steps here at rate " + result.rate(), answers(result.model()));
  }

  private Outcome outcome(String method, double[] answers) {
    Dataset test = experiment.test();
    if (experiment.schema().label() instanceof Label.Value label) {
      double[] errors = new double[answers.length];
      Arrays.setAll(errors, i -> (answers[i] - test.target(i)) * label.scaling().deviation());
      return new Outcome(method, Estimate.ofErrors(errors), OptionalDouble.empty());
    }
    int[] counts = new int[test.shape().classes()];
    int[] hits = new int[counts.length];
    for (int i = 0; i < answers.length; i++) {
      int target = (int) test.target(i);
      counts[target]++;
      hits[target] += answers[i] == target ? 1 : 0;
    }
    return new Outcome(
        method,
        Estimate.ofShare(IntStream.of(hits).sum(), answers.length),
        IntStream.range(0, counts.length)
            .filter(k -> counts[k] > 0)
            .mapToDouble(k -> (double) hits[k] / counts[k])
            .average());
  }

  @Override
  public void close() {
    replica.close();
  }
}
