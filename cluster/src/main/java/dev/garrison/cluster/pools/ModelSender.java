package dev.garrison.cluster.pools;

import dev.garrison.cluster.sites.proto.FinalModel;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.RunningAverages;
import dev.garrison.cluster.wire.proto.Averages;
import dev.garrison.cluster.wire.proto.EvaluationAsked;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.experiments.Parameters;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends models on one connection, and leaves out what the receiver still has. Any thread. A request
 * of several messages is queued under the outbox's lock, so that no two interleave.
 */
public final class ModelSender {
  private final Outbox<ToNode> outbox;
  private final AtomicInteger unsent = new AtomicInteger();
  private volatile boolean keeps;

  /** Whose parameters and whose averages were sent last, or null. They may be closed by now. */
  private Parameters parametersOf;

  private Parameters averagesOf;

  /** The step of the last request if that was an evaluation, and otherwise -1. */
  private long evaluated = -1;

  /** Sends every model in full, until {@link #receiverKeepsModels}. */
  public ModelSender(Outbox<ToNode> outbox) {
    this.outbox = outbox;
  }

  /** The queue of the connection. */
  public Outbox<ToNode> outbox() {
    return outbox;
  }

  /** From now on, a request may refer to the model of the one before. */
  public void receiverKeepsModels() {
    keeps = true;
  }

  /** Queues a request of several messages, with nothing in between. */
  public void together(Runnable request) {
    outbox.together(request);
  }

  /**
   * Notes the parameters of a step, within {@link #together}.
   *
   * @param floats empty if they travel in another form
   * @return whether the receiver has them already
   */
  public boolean noteStep(Optional<Parameters> floats) {
    boolean same = keeps && floats.filter(model -> model.equals(parametersOf)).isPresent();
    parametersOf = floats.orElse(null);
    evaluated = -1;
    return same;
  }

  /** Sends the running averages that precede a step, within {@link #together}. */
  public void sendAverages(Parameters model) {
    averagesOf = model;
    model
        .state()
        .ifPresent(state -> {
          Parameters kept = state.retain();
          outbox.send(
              RunningAverages.messages(kept)
                  .map(some ->
                      ToNode.newBuilder()
                          .setAverages(Averages.newBuilder().setValues(some))
                          .build())
                  .iterator(),
              kept::close);
        });
  }

  /** Requests an evaluation, on a site's validation examples if so chosen. */
  public void askEvaluation(long step, Parameters model, boolean validation) {
    together(() -> {
      boolean same = keeps && model.equals(parametersOf);
      if (!same || !model.equals(averagesOf)) {
        sendAverages(model);
      }
      outbox.send(
          ToNode.newBuilder()
              .setEvaluationAsked(
                  EvaluationAsked.newBuilder()
                      .setValidation(validation)
                      .setStep(step)
                      .setSameModel(same))
              .build());
      if (!same) {
        sendParameters(step, model);
      }
      evaluated = step;
    });
  }

  /** Sends the result of the run, which is the model that any evaluation of its step had. */
  public void sendFinal(long step, Parameters model) {
    together(() -> {
      boolean same = keeps && evaluated == step;
      if (!same) {
        sendAverages(model);
      }
      outbox.send(
          ToNode.newBuilder()
              .setFinalModel(FinalModel.newBuilder().setStep(step).setSameModel(same))
              .build());
      if (!same) {
        sendParameters(step, model);
      }
    });
  }

  private void sendParameters(long step, Parameters model) {
    parametersOf = model;
    Parameters kept = model.retain();
    unsent.incrementAndGet();
    outbox.send(
        PieceHeader.PARAMETERS,
        step,
        PieceSource.of(kept),
        kept.dimension(),
        () -> {
          unsent.decrementAndGet();
          kept.close();
        });
  }

  /** Whether the models of all evaluations have been handed to gRPC. */
  public boolean areEvaluationsSent() {
    return unsent.get() == 0;
  }
}
