package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.tuning.GraphSession;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;

/**
 * Runs a {@link ClippingGraph} on a batch, a fixed number of examples at a time. An example that
 * the graph leaves out is computed alone, so it does not change how the others are computed. It is
 * never given class weights, which come only with isolated examples.
 */
final class BatchedClipping implements ClippedSum {
  private final ClippingGraph graph;
  private final SessionCall call;
  private final Lock inUse;
  private final Supplier<ClippedSum> perExample;
  private final BatchTensors tensors;
  private final TInt64 seedTensor = TInt64.scalarOf(0);
  private final TFloat32 countTensor = TFloat32.scalarOf(0);
  private final TFloat32 clipTensor = TFloat32.scalarOf(0);
  private final float[] losses;
  private final float[] included;
  private final float[] part;

  /** Null until an example is left out. */
  private ClippedSum alone;

  BatchedClipping(
      ClippingGraph graph,
      GraphSession session,
      Lock inUse,
      DataShape data,
      int dimension,
      Supplier<ClippedSum> perExample) {
    this.graph = graph;
    this.call = new SessionCall(session.session(), session.graph(), graph.feeds(), graph.fetches());
    this.inUse = inUse;
    this.perExample = perExample;
    this.tensors = new BatchTensors(data, graph.size());
    this.losses = new float[graph.size()];
    this.included = new float[graph.size()];
    this.part = new float[dimension];
    // Unused places keep their earlier values, which must at least be defined
    tensors.set(new Batch(data, graph.size()));
  }

  @Override
  public double add(Request request, int from, int to) {
    clipTensor.setFloat((float) request.clip());
    double loss = 0;
    for (int first = from; first < to; first += graph.size()) {
      int count = Math.min(graph.size(), to - first);
      tensors.set(request.batch(), first, count);
      countTensor.setFloat(count);
      seedTensor.setLong(request.seed().derive("example", first).value());
      run(request.parameters());
      boolean any = false;
      for (int i = 0; i < count; i++) {
        if (included[i] == 0) {
          loss += alone().add(request, first + i, first + i + 1);
        } else {
          any = true;
          loss += Float.isFinite(losses[i]) ? losses[i] : 0;
        }
      }
      if (any) {
        addPart(request.sum());
      }
    }
    return loss;
  }

  private void addPart(double[] sum) {
    for (int k = 0; k < part.length; k++) {
      sum[k] += part[k];
    }
  }

  private void run(Parameters parameters) {
    inUse.lock();
    try {
      call.run(
          parameters.tensor(),
          tensors.inputs(),
          tensors.targets(),
          seedTensor,
          countTensor,
          clipTensor);
      call.read(0, losses, 0);
      call.read(1, included, 0);
      int at = 0;
      for (int k = 2; k < graph.fetches().size(); k++) {
        at += call.read(k, part, at);
      }
    } finally {
      inUse.unlock();
      call.release();
    }
  }

  private ClippedSum alone() {
    if (alone == null) {
      alone = perExample.get();
    }
    return alone;
  }

  @Override
  public void close() {
    call.close();
    tensors.close();
    seedTensor.close();
    countTensor.close();
    clipTensor.close();
    if (alone != null) {
      alone.close();
    }
  }
}
