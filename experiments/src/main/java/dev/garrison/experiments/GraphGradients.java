package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkState;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import java.util.List;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.buffer.FloatDataBuffer;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;
import org.tensorflow.types.family.TType;

/** Gradients by a TensorFlow session. */
final class GraphGradients implements Gradients {
  private final Session session;
  private final Output<?> parameters;
  private final Output<TFloat32> inputs;
  private final Output<TFloat32> targets;
  private final Output<?> seed;
  private final Output<?> loss;
  private final Output<?> statistics;
  private final List<Output<?>> gradient;
  private final BatchTensors tensors;
  private final TInt64 seedTensor = TInt64.scalarOf(0);

  /**
   * @param graph the session's; its nodes have the names of the model's
   */
  GraphGradients(ModelGraph model, Graph graph, Session session, BatchTensors tensors) {
    this.parameters = find(graph, model.parameters());
    this.inputs = find(graph, model.inputs());
    this.targets = find(graph, model.targets());
    this.seed = find(graph, model.seed());
    this.loss = find(graph, model.loss());
    this.statistics = find(graph, model.statistics());
    this.gradient = model.gradient().stream().<Output<?>>map(part -> find(graph, part)).toList();
    this.session = session;
    this.tensors = tensors;
  }

  private static <T extends TType> Output<T> find(Graph graph, Operand<T> value) {
    return value == null
        ? null
        : graph.operation(value.op().name()).output(value.asOutput().index());
  }

  @Override
  public float gradient(
      Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics) {
    tensors.set(batch);
    Session.Runner runner = session.runner().feed(this.parameters, parameters.tensor());
    tensors.feed(runner, inputs, targets);
    if (this.seed != null) {
      seedTensor.setLong(seed.value());
      runner.feed(this.seed, seedTensor);
    }
    runner.fetch(loss);
    if (out.length > 0) {
      gradient.forEach(runner::fetch);
    }
    if (statistics.length > 0) {
      runner.fetch(this.statistics);
    }
    try (Result result = runner.run()) {
      if (out.length > 0) {
        read(result, out);
      }
      if (statistics.length > 0) {
        result.get(result.size() - 1).asRawTensor().data().asFloats().read(statistics);
      }
      return ((TFloat32) result.get(0)).getFloat();
    }
  }

  /** Copies the gradient's parts, which follow the loss. */
  private void read(Result result, float[] out) {
    int at = 0;
    for (int k = 1; k <= gradient.size(); k++) {
      FloatDataBuffer part = result.get(k).asRawTensor().data().asFloats();
      int length = Math.toIntExact(part.size());
      part.read(out, at, length);
      at += length;
    }
    checkState(at == out.length, "gradient: expected length %s, got %s", out.length, at);
  }

  @Override
  public void close() {
    tensors.close();
    seedTensor.close();
  }
}
