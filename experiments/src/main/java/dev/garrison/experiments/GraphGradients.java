package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkState;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Session;
import org.tensorflow.Tensor;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;

/** Gradients by a TensorFlow session. */
final class GraphGradients implements OffsetGradients {
  private final ModelGraph model;
  private final Graph graph;
  private final Session session;
  private final Lock inUse;
  private final BatchTensors tensors;
  private final Optional<SharedWeights> shared;
  private final List<Operand<?>> feeds;
  private final TInt64 seedTensor = TInt64.scalarOf(0);
  private final float[] loss = new float[1];

  /**
   * With and without the gradient, the statistics and shared weights; each is made when it is first
   * needed.
   */
  private final SessionCall[] calls = new SessionCall[8];

  /** Null unless the graph takes offsets. */
  private final TFloat32 offsets;

  /**
   * @param graph the session's; its nodes have the names of the model's
   * @param inUse keeps the session and its shared weights from being closed
   */
  GraphGradients(
      ModelGraph model,
      Graph graph,
      Session session,
      Lock inUse,
      BatchTensors tensors,
      Optional<SharedWeights> shared) {
    this.model = model;
    this.graph = graph;
    this.session = session;
    this.inUse = inUse;
    this.tensors = tensors;
    this.shared = shared;
    this.feeds = model.feeds();
    this.offsets =
        model.offsets == null ? null : TFloat32.vectorOf(new float[(int) model.offsets.size()]);
  }

  @Override
  public synchronized void setOffsets(float[] values) {
    offsets.asRawTensor().data().asFloats().write(values);
  }

  @Override
  public synchronized float gradient(
      Parameters parameters, Batch batch, Seed seed, float[] out, float[] statistics) {
    tensors.set(batch);
    if (model.draws()) {
      seedTensor.setLong(seed.value());
    }
    inUse.lock();
    Optional<SharedWeights> reserved = shared.filter(weights -> weights.tryReserve(parameters));
    try {
      SessionCall call = call(out.length > 0, statistics.length > 0, reserved);
      reserved.ifPresent(weights -> weights.feed(call, parameters));
      return compute(call, parameters, out, statistics);
    } finally {
      reserved.ifPresent(SharedWeights::release);
      inUse.unlock();
    }
  }

  private float compute(SessionCall call, Parameters parameters, float[] out, float[] statistics) {
    Tensor[] fed = {
      parameters.tensor(),
      tensors.inputs(),
      tensors.targets(),
      offsets == null ? seedTensor : offsets,
      seedTensor
    };
    try {
      call.run(Arrays.copyOf(fed, feeds.size()));
      call.read(0, loss, 0);
      int parts = out.length > 0 ? model.gradient.size() : 0;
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
      call.release();
    }
  }

  private SessionCall call(boolean gradient, boolean statistics, Optional<SharedWeights> weights) {
    int kind = (weights.isPresent() ? 4 : 0) + (gradient ? 2 : 0) + (statistics ? 1 : 0);
    if (calls[kind] == null) {
      List<Operand<?>> all = new ArrayList<>(feeds);
      weights.ifPresent(present -> all.addAll(present.feeds()));
      calls[kind] = new SessionCall(session, graph, all, model.fetches(gradient, statistics));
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
