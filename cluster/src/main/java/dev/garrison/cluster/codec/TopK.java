package dev.garrison.cluster.codec;

import dev.garrison.aggregators.kernels.LargestValues;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import java.nio.FloatBuffer;
import java.util.Arrays;

/**
 * Sends the k largest coordinates by rising index, each as the bits of its index and then its
 * value: 8k bytes. Ties: the lower index.
 */
@Plugin(
    name = "top-k",
    summary = "the largest coordinates; error feedback adds the rest to the next proposal",
    paper = "Stich et al. 2018, Sparsified SGD with Memory, NeurIPS")
public final class TopK extends SparseCodec {
  /** Above a half, the indices would cost more than is saved. */
  public TopK(
      @Arg(
              name = "ratio",
              value = "0.1",
              min = 0,
              max = 0.5,
              help = "share of the coordinates that are sent")
          double ratio) {
    super(ratio);
  }

  @Override
  public int length(int dimension) {
    return 2 * count(dimension);
  }

  @Override
  public float scale(int dimension) {
    return 1;
  }

  @Override
  public boolean sharesMask() {
    return false;
  }

  @Override
  public void select(Seed step, float[] importance, float[] vector, float[] sent) {
    FloatBuffer out = FloatBuffer.wrap(sent);
    LargestValues.find(
        importance, sent.length / 2, c -> out.put(Float.intBitsToFloat(c)).put(vector[c]));
  }

  @Override
  public void overlay(Seed step, float[] sent, float[] vector) {
    int before = -1;
    for (int k = 0; k < sent.length; k += 2) {
      int index = Float.floatToRawIntBits(sent[k]);
      if (index <= before || index >= vector.length) {
        Arrays.fill(vector, Float.NaN);
        return;
      }
      vector[index] = sent[k + 1];
      before = index;
    }
  }
}
