package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkState;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.buffer.FloatDataBuffer;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;

/** Gradients by a TensorFlow session. */
final class GraphGradients implements Gradients {
  private final ModelGraph graph;
  private final Session session;
  private final BatchTensors tensors;
  private final TInt64 seedTensor = TInt64.scalarOf(0);

  GraphGradients(ModelGraph graph, Session session, BatchTensors tensors) {
    this.graph = graph;
    this.session = session;
    this.tensors = tensors;
  }

  @Override
  public float gradient(
      Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics) {
    tensors.set(batch);
    Session.Runner runner = session.runner().feed(graph.parameters(), parameters.tensor());
    tensors.feed(runner, graph.inputs(), graph.targets());
    if (graph.seed() != null) {
      seedTensor.setLong(seed.value());
      runner.feed(graph.seed(), seedTensor);
    }
    runner.fetch(graph.loss());
    if (out.length > 0) {
      graph.gradient().forEach(runner::fetch);
    }
    if (statistics.length > 0) {
      runner.fetch(graph.statistics());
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
    for (int k = 1; k <= graph.gradient().size(); k++) {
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
