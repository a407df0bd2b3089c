package dev.garrison.cluster.internal.site;

import dev.garrison.cluster.internal.proto.Task;
import dev.garrison.cluster.internal.update.Custody;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.internal.sites.SiteData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
  private final Custody custody;
  private final List<String> farOff;
  private final boolean hasTests;
  private Optional<Replica> replica = Optional.empty();
  private boolean kept;

  AcceptedTask(
      Membership member,
      OfferedTask offer,
      SiteData data,
      Experiment experiment,
      Custody custody,
      List<String> farOff,
      boolean hasTests)
      throws IOException {
    this.data = StoredTask.absolute(data.spec(), member.policy().registry());
    models = new HomeModels(member.home().folder().path()).exportingFor(data);
    this.member = member;
    this.offer = offer;
    this.custody = custody;
    this.farOff = farOff;
    this.hasTests = hasTests;
    this.experiment = experiment;
  }

  OfferedTask offer() {
    return offer;
  }

  /** That of the worker, if the task is private. */
  Custody custody() {
    return custody;
  }

  /** A line for the operator if columns are far off the schema. A private task sends none. */
  Optional<String> remark() {
    return farOff.isEmpty() || offer.isPrivate()
        ? Optional.empty()
        : Optional.of(
            "has columns that are far off the schema, which may spoil the model: "
                + PeerText.clean(String.join(", ", farOff)));
  }

  Experiment experiment() {
    return experiment;
  }

  /** Scores a model on the test examples, and tells the member; empty if that fails. */
  Optional<Evaluation> score(String name, ModelValues model) {
    try (Parameters tensors = model.tensors()) {
      if (replica.isEmpty()) {
        replica = Optional.of(member.policy().replica(offer.task(), experiment));
      }
      Evaluation scores =
          replica.get().evaluate(tensors, experiment.test(), experiment.evalBatchSize());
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
      Path dir =
          models.saveJoint(
              new StoredTask(task, offer.files(), model.step(), data, DataVersion.of(experiment)),
              experiment,
              model);
      member.tell(
          SiteLog.Event.MODEL, "saved the model of step %s in %s".formatted(model.step(), dir));
    } catch (IOException e) {
      throw new UncheckedIOException(Reason.withFile(e), e);
    } catch (UserException | TensorFlowException | TFInvalidArgumentException e) {
      LOG.error("the final model cannot be exported; ask the operator for the run's folder", e);
      return false;
    }
    kept = true;
    return true;
  }

  boolean hasResult() {
    return kept;
  }

  @Override
  public void close() {
    replica.ifPresent(Replica::close);
  }
}
