package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkState;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;

/** Gradients by a TensorFlow session. */
final class GraphGradients implements OffsetGradients {
  private final ModelGraph model;
  private final Graph graph;
  private final Session session;
  private final Lock inUse;
  private final BatchTensors tensors;
  private final TInt64 seedTensor = TInt64.scalarOf(0);
  private final float[] loss = new float[1];

  /** With and without the gradient and the statistics; each is made when it is first needed. */
  private final SessionCall[] calls = new SessionCall[4];

  /** Null unless the graph takes offsets. */
  private TFloat32 offsets;

  /**
   * @param graph the session's; its nodes have the names of the model's
   * @param inUse keeps the session from being closed
   */
  GraphGradients(ModelGraph model, Graph graph, Session session, Lock inUse, BatchTensors tensors) {
    this.model = model;
    this.graph = graph;
    this.session = session;
    this.inUse = inUse;
    this.tensors = tensors;
  }

  @Override
  public synchronized void setOffsets(float[] values) {
    if (offsets == null) {
      offsets = TFloat32.vectorOf(values);
    } else {
      offsets.asRawTensor().data().asFloats().write(values);
    }
  }

  @Override
  public synchronized float gradient(
      Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics) {
    tensors.set(batch);
    seedTensor.setLong(seed.value());
    SessionCall call = call(out.length > 0, statistics.length > 0);
    inUse.lock();
    try {
      if (offsets == null) {
        call.run(parameters.tensor(), tensors.inputs(), tensors.targets(), seedTensor);
      } else {
        call.run(parameters.tensor(), tensors.inputs(), tensors.targets(), offsets, seedTensor);
      }
      call.read(0, loss, 0);
      int parts = out.length > 0 ? model.gradient().size() : 0;
      int at = 0;
      for (int k = 1; k <= parts; k++) {
        at += call.read(k, out, at);
      }
      checkState(at == out.length, "gradient: expected length %s, got %s", out.length, at);
      if (statistics.length > 0) {
        call.read(parts + 1, statistics, 0);
      }
      return loss[0];
    } finally {
      inUse.unlock();
      call.release();
    }
  }

  private SessionCall call(boolean gradient, boolean statistics) {
    int kind = (gradient ? 2 : 0) + (statistics ? 1 : 0);
    if (calls[kind] == null) {
      calls[kind] =
          new SessionCall(session, graph, model.feeds(), model.fetches(gradient, statistics));
    }
    return calls[kind];
  }

  @Override
  public synchronized void close() {
    Arrays.stream(calls).filter(Objects::nonNull).forEach(SessionCall::close);
    tensors.close();
    seedTensor.close();
    if (offsets != null) {
      offsets.close();
    }
  }
}
