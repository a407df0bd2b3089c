package dev.garrison.sites.member;

import com.google.common.base.Preconditions;
import dev.garrison.cluster.sites.proto.FinalModelReceived;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.RunningAverages;
import dev.garrison.cluster.wire.VectorIntake;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.experiments.Evaluation;
import dev.garrison.sites.federation.SiteFeatures;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Sorts a server's requests. Models to score or keep go to the site's thread, and all that concerns
 * training goes to the worker. A request out of turn is an {@link IllegalArgumentException}.
 */
final class Requests implements DialledCall.Handler {
  private static final Logger LOG = LogManager.getLogger();

  private final DialledCall call;
  private final AcceptedTask task;
  private final Optional<SiteWorker> worker;
  private final RunningAverages averages;
  private final AtomicBoolean evaluating = new AtomicBoolean();
  private Optional<Download> download = Optional.empty();
  private boolean delivered;
  private Optional<ModelValues> unscored = Optional.empty();

  private record Download(long step, VectorIntake intake, Consumer<float[]> use) {}

  /**
   * Serves a task.
   *
   * @param worker empty for a site that only evaluates, or awaits the result
   */
  Requests(DialledCall call, AcceptedTask task, Optional<SiteWorker> worker) {
    this.call = call;
    this.task = task;
    this.worker = worker;
    averages = new RunningAverages(task.offer().task().getStateSize());
  }

  @Override
  public void onMessage(Frame<ToNode> frame) {
    ToNode message = frame.messageOr(ToNode.getDefaultInstance());
    Preconditions.checkArgument(
        !message.getStep().getSameModel()
            && !message.getEvaluationAsked().getSameModel()
            && !message.getFinalModel().getSameModel(),
        "the feature %s is not in use",
        SiteFeatures.SAME_MODEL);
    if (message.hasNotice()) {
      LOG.warn("the server says: {}", PeerText.clean(message.getNotice().getText()));
    } else if (download.isPresent() && !message.hasStateAsked()) {
      receive(download.get(), frame);
    } else if (message.hasAverages()) {
      Preconditions.checkArgument(
          averages.add(message.getAverages().getValues()), "running averages");
    } else if (message.hasEvaluationAsked()) {
      Preconditions.checkArgument(!evaluating.getAndSet(true), "two evaluations at once");
      boolean validation = message.getEvaluationAsked().getValidation();
      Preconditions.checkArgument(
          !validation || task.offer().validates(), "a validation that the task does not have");
      expect(message.getEvaluationAsked().getStep(), validation ? this::validate : this::evaluate);
    } else if (message.hasFinalModel()) {
      Preconditions.checkArgument(!delivered, "a final model out of turn");
      delivered = true;
      expect(message.getFinalModel().getStep(), this::keep);
    } else {
      Preconditions.checkArgument(
          worker.isPresent(), "a request to train, and this site only evaluates");
      worker.get().onMessage(frame);
      return;
    }
    call.request(1);
  }

  private void expect(long step, Consumer<ModelValues> use) {
    float[] state =
        averages
            .take()
            .orElseThrow(() -> new IllegalArgumentException("a model without running averages"));
    VectorIntake intake = new VectorIntake((int) task.offer().task().getDimension());
    download =
        Optional.of(
            new Download(step, intake, values -> use.accept(new ModelValues(step, values, state))));
  }

  private void receive(Download model, Frame<ToNode> frame) {
    Preconditions.checkArgument(
        frame instanceof IncomingPiece<ToNode> piece
            && piece.header().channel() == PieceHeader.PARAMETERS
            && piece.header().step() == model.step()
            && model.intake().accept(piece),
        "parameters out of turn");
    if (model.intake().isWhole()) {
      download = Optional.empty();
      call.execute(() -> model.use().accept(model.intake().values()));
    }
  }

  private void evaluate(ModelValues model) {
    Evaluated.Builder answer = Evaluated.newBuilder().setStep(model.step());
    // Even the time that scoring takes would tell the number of test examples
    Optional<Evaluation> scores =
        task.offer().isPrivate() ? Optional.empty() : task.score("step " + model.step(), model);
    if (scores.isPresent()) {
      answer.setLoss(scores.get().loss()).putAllMetrics(task.metrics(model));
      scores.get().accuracy().ifPresent(answer::setAccuracy);
    } else {
      answer.setProblem(Departure.UNDISCLOSED);
    }
    evaluating.set(false);
    call.send(ToServer.newBuilder().setEvaluated(answer));
  }

  private void validate(ModelValues model) {
    Evaluated.Builder answer = Evaluated.newBuilder().setStep(model.step());
    task.validationLoss(model)
        .ifPresentOrElse(answer::setLoss, () -> answer.setProblem(Departure.UNDISCLOSED));
    evaluating.set(false);
    call.sendValidation(ToServer.newBuilder().setEvaluated(answer));
  }

  private void keep(ModelValues model) {
    FinalModelReceived.Builder receipt = FinalModelReceived.newBuilder().setStep(model.step());
    if (!task.keep(model)) {
      receipt.setProblem(Departure.UNDISCLOSED);
    }
    call.send(ToServer.newBuilder().setFinalModelReceived(receipt));
    if (task.offer().isPrivate()) {
      unscored = Optional.of(model);
    } else {
      task.scoreResult(model);
    }
  }

  /**
   * Scores a private run's final model after the call, when no further request can time that. The
   * next call of a site that stays still could.
   */
  void scoreResult() {
    unscored.ifPresent(model -> task.custody().inAnswerTime(() -> task.scoreResult(model)));
  }

  @Override
  public void onReady() {
    worker.ifPresent(SiteWorker::onReady);
  }
}
