package dev.garrison.cluster;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.cluster.codec.SparseCodec;
import dev.garrison.cluster.wire.StateKeys;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.Map;

/** A worker's side of a sparse codec, with the error feedback. One thread at a time. */
final class SparseSender implements Stateful {
  private final Seed run;
  private float[] unsent = {};
  private boolean handedOver;

  SparseSender(Seed run) {
    this.run = run;
  }

  /** Writes what travels for a vector, which it may overwrite. */
  void send(SparseCodec codec, long step, float[] vector, float[] sent) {
    Seed seed = SparseCodec.ofStep(run, step);
    // A vector that is not finite would spoil all later ones
    if (codec.sharesMask() || !Vectors.allFinite(vector)) {
      codec.select(seed, vector, sent);
      return;
    }
    if (handedOver || unsent.length != vector.length) {
      unsent = Arrays.copyOf(unsent, vector.length);
      handedOver = false;
    }
    Vectors.axpy(1, unsent, vector);
    codec.select(seed, vector, sent);
    // So would a sum that overflows
    if (!Vectors.allFinite(vector)) {
      return;
    }
    System.arraycopy(vector, 0, unsent, 0, vector.length);
    codec.scatter(seed, sent, vector);
    Vectors.axpy(-1, vector, unsent);
  }

  @Override
  public Map<String, float[]> state() {
    handedOver = true;
    return unsent.length == 0 ? Map.of() : Map.of(StateKeys.UNSENT, unsent);
  }

  @Override
  public void restore(Map<String, float[]> state) {
    float[] saved = state.getOrDefault(StateKeys.UNSENT, new float[0]);
    unsent = Vectors.allFinite(saved) ? saved : new float[saved.length];
    handedOver = true;
  }
}
