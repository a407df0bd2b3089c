package dev.garrison.sites.member;

import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.update.Custody;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.experiments.sites.SiteHoldout;
import dev.garrison.experiments.validation.ValidationSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TensorFlowException;

/**
 * A task with this site's examples. It scores the server's models, and keeps the last. One thread.
 */
final class AcceptedTask implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();

  private final Membership member;
  private final OfferedTask offer;
  private final PluginSpec data;
  private final HomeModels models;
  private final Experiment experiment;
  private final TaskExamples examples;
  private final Custody custody;
  private final SiteBias bias;
  private final boolean hasTests;
  private Optional<Replica> replica = Optional.empty();
  private Optional<ModelValues> kept = Optional.empty();

  AcceptedTask(
      Membership member,
      OfferedTask offer,
      SiteData data,
      Experiment experiment,
      Custody custody,
      boolean hasTests)
      throws IOException {
    this.data = StoredTask.absolute(data.spec(), member.policy().registry());
    models = new HomeModels(member.home().folder().path()).exportingFor(data);
    this.member = member;
    this.offer = offer;
    this.custody = custody;
    this.hasTests = hasTests;
    this.experiment = experiment;
    examples = TaskExamples.of(offer, experiment, member.consent());
    bias = new SiteBias(offer, member.consent(), examples.training(), this::replica);
  }

  OfferedTask offer() {
    return offer;
  }

  /** That of the worker, if the task is private. */
  Custody custody() {
    return custody;
  }

  /** A line for the operator if the site does not validate although the task asks it to. */
  Optional<String> abstention() {
    return offer.validates() && examples.validation().isEmpty()
        ? Optional.of(
            "reports no validation loss, since its examples or its limits do not allow this --validation-share")
        : Optional.empty();
  }

  /** What the worker trains on, which excludes any validation examples. */
  Experiment experiment() {
    return examples.training();
  }

  /** Empty if the site has no validation examples, or the evaluation fails. */
  Optional<Double> validationLoss(ModelValues model) {
    return examples
        .validation()
        .flatMap(set ->
            measure(model, tensors -> set.loss(replica(), tensors, experiment.evalBatchSize())));
  }

  /** Tells the member the scores of the run's result, as the home keeps it. */
  void scoreResult(ModelValues model) {
    score("final model", kept.orElse(model));
  }

  /** The further test scores that the task asks for. */
  Map<String, Double> metrics(ModelValues model) {
    return member
        .metrics()
        .filter(scorer -> offer.asksForMetrics())
        .flatMap(scorer -> measure(model, tensors -> scorer.of(experiment, replica(), tensors)))
        .orElse(Map.of());
  }

  private static <T> Optional<T> measure(ModelValues model, Function<Parameters, T> score) {
    try (Parameters tensors = model.tensors()) {
      return Optional.of(score.apply(tensors));
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.error("step {}: the evaluation failed", model.step(), e);
      return Optional.empty();
    }
  }

  /** Scores a model on the test examples, and tells the member; empty if that fails. */
  Optional<Evaluation> score(String name, ModelValues model) {
    try (Parameters tensors = model.tensors()) {

      Evaluation scores =
          replica().evaluate(tensors, experiment.test(), experiment.evalBatchSize());
      // Only after the work, or its absence would tell the server that no row fits its schema
      if (!hasTests) {
        member.notices().accept(name + ": no scores, since no test example can be used\n");
        return Optional.empty();
      }
      member
          .notices()
          .accept(
              String.format(
                  Locale.ROOT,
                  "%s: %sloss %.4f on this site's %d test examples%n",
                  name,
                  scores.accuracy().isPresent()
                      ? String.format(
                          Locale.ROOT, "accuracy %.4f, ", scores.accuracy().getAsDouble())
                      : "",
                  scores.loss(),
                  experiment.test().size()));
      return Optional.of(scores);
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.error("{}: the evaluation failed", name, e);
      return Optional.empty();
    }
  }

  /** Saves the run's result in the home; returns false if such a model cannot be exported. */
  boolean keep(ModelValues model) {
    if (ModelWithGradient.lacksOutputs(experiment.model())) {
      LOG.warn(
          "the final model has no outputs, only losses and gradients, so it cannot be exported");
      return false;
    }
    try {
      Task task = offer.task().toBuilder().clearCertificate().build();
      ModelValues own = bias.forHome(model);
      Path dir =
          models.saveJoint(
              new StoredTask(task, offer.files(), model.step(), data, DataVersion.of(experiment)),
              experiment,
              own,
              bias.note(),
              bias.isFitted() ? Optional.of(model) : Optional.empty());
      member.tell(
          SiteLog.Event.MODEL, "saved the model of step %s in %s".formatted(model.step(), dir));
      kept = Optional.of(own);
      if (bias.isFitted()) {
        LOG.info(
            "that model has this site's own output bias; garrison predict {} --joint uses the server's",
            dir.getParent());
      }
      bias.describeSparedClasses(model).ifPresent(LOG::info);
      bias.describeCost(model).ifPresent(LOG::info);
    } catch (IOException e) {
      throw new UncheckedIOException(Reason.withFile(e), e);
    } catch (UserException | TensorFlowException | TFInvalidArgumentException e) {
      LOG.error("the final model cannot be exported; ask the operator for the run's folder", e);
      return false;
    }

    return true;
  }

  private Replica replica() {
    if (replica.isEmpty()) {
      replica = Optional.of(member.policy().replica(offer.task(), experiment));
    }
    return replica.get();
  }

  boolean hasResult() {
    return kept.isPresent();
  }

  @Override
  public void close() {
    replica.ifPresent(Replica::close);
  }

  /**
   * A site's examples, divided as a task asks.
   *
   * @param training without the validation examples
   * @param validation empty if the task asks for none, or the site can spare none
   */
  private record TaskExamples(Experiment training, Optional<ValidationSet> validation) {
    /** Both parts have to meet the member's limits. Otherwise the site trains on all examples. */
    static TaskExamples of(OfferedTask offer, Experiment all, Consent consent) {
      if (offer.validates()) {
        Task task = offer.task();
        // The seed that a rehearsal's experiment gets
        Seed seed = new Seed(task.getSeed()).derive("experiment");
        try {
          SiteHoldout divided =
              SiteHoldout.ofSeat(
                  new Split(all.train(), all.test()),
                  task.getSeat(),
                  task.getValidationShare(),
                  offer.validationDraw(),
                  seed);
          Split kept = divided.kept().get(0);
          Dataset heldOut = divided.heldOut().get(0);
          consent.check(offer, kept.train().size(), kept.test().size());
          consent.checkBalancing(offer, kept.train());
          consent.checkValidation(heldOut.size());

          return new TaskExamples(
              offer.recipe().on(kept, all.model()),
              Optional.of(new ValidationSet(heldOut, offer.isBalanced())));
        } catch (UserException e) {
          LogManager.getLogger()
              .warn(
                  "this site holds no examples out, and reports no validation loss: {}",
                  e.getMessage());
        }
      }
      return new TaskExamples(all, Optional.empty());
    }
  }
}
