package dev.garrison.experiments;

import com.google.common.collect.Streams;
import dev.garrison.experiments.gradients.Edges;
import dev.garrison.experiments.graphs.FloatTensors;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tensorflow.GraphOperation;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.Tensor;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;

/**
 * A model's training loss on one batch, as a function of the parameters near a point. Tensors
 * behind {@code stopGradient} and random draws keep their values at that point, since the gradient
 * treats them as constants. Not thread-safe.
 */
final class LossAtPoint implements AutoCloseable {
  private static final Pattern HELD =
      Pattern.compile("StopGradient|Random.*|.*TruncatedNormal|Multinomial");

  private final ModelGraph model;
  private final Session session;
  private final BatchTensors batch;
  private final List<String> held;

  /** The held tensors, then the loss and the gradient. */
  private final Result atPoint;

  /** The session's graph has the model's names. The caller closes the session and the batch. */
  LossAtPoint(ModelGraph model, Session session, BatchTensors batch, float[] point) {
    this.model = model;
    this.session = session;
    this.batch = batch;
    ModelWithGradient.Slope slope = model.unregularized;
    held =
        Edges.ancestors(List.of(slope.loss())).stream()
            .filter(op -> HELD.matcher(op.type()).matches() && !op.equals(slope.loss().op()))
            .map(GraphOperation::name)
            .toList();
    Session.Runner runner = session.runner();
    held.forEach(runner::fetch);
    atPoint =
        run(
            runner.fetch(slope.loss().asOutput().name()).fetch(slope.gradient().asOutput().name()),
            point);
  }

  boolean isFinite() {
    return Float.isFinite(((TFloat32) atPoint.get(held.size())).getFloat());
  }

  float[] gradient() {
    return FloatTensors.values(atPoint.get(held.size() + 1));
  }

  double loss(float[] parameters) {
    Session.Runner runner = session.runner().fetch(model.unregularized.loss().asOutput().name());
    for (int k = 0; k < held.size(); k++) {
      runner.feed(held.get(k), atPoint.get(k));
    }
    try (Result result = run(runner, parameters)) {
      return ((TFloat32) result.get(0)).getFloat();
    }
  }

  private Result run(Session.Runner runner, float[] values) {
    try (Parameters parameters = Parameters.copyOf(values);
        TInt64 seed = TInt64.scalarOf(0)) {
      Streams.forEachPair(
          model.feeds().stream(),
          Stream.<Tensor>of(parameters.tensor(), batch.inputs(), batch.targets(), seed),
          (feed, tensor) -> runner.feed(feed.op().name(), tensor));
      return runner.run();
    }
  }

  @Override
  public void close() {
    atPoint.close();
  }
}
