package dev.garrison.experiments.models;

import dev.garrison.experiments.Pass;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Drops whole channels by a mask that never changes: the one that PyTorch draws on a GPU for a
 * batch of 32 examples. In a longer batch the mask repeats.
 *
 * @param rate probability with which a channel is dropped, in (0, 1)
 * @param seed PyTorch's
 * @param earlier number of masks that PyTorch drew before this one
 */
record TorchDropout(float rate, int seed, int earlier) implements ElementwiseLayer {
  private static final int EXAMPLES = 32;

  @Override
  public Operand<TFloat32> apply(
      Pass pass, Operand<TFloat32> input, List<Integer> shape, long number) {
    if (!pass.isTraining()) {
      return input;
    }
    Ops tf = pass.tf();
    int channels = shape.get(shape.size() - 1);
    Operand<TInt32> zero = tf.constant(0);
    Operand<TInt32> examples =
        tf.range(zero, tf.gather(tf.shape(input), zero, zero), tf.constant(1));
    Operand<TFloat32> mask =
        tf.gather(
            tf.constant(mask(channels)), tf.math.floorMod(examples, tf.constant(EXAMPLES)), zero);
    return tf.math.mul(
        input, shape.size() == 1 ? mask : tf.reshape(mask, tf.array(-1, 1, 1, channels)));
  }

  /** The factors, of shape [32, channels]. Each has a GPU thread of its own. */
  private float[][] mask(int channels) {
    float[][] mask = new float[EXAMPLES][channels];
    for (int thread = 0; thread < EXAMPLES * channels; thread++) {
      boolean kept = Integer.toUnsignedLong(philox(thread)) * 0x1p-32 < 1 - rate;
      mask[thread / channels][thread % channels] = kept ? 1 / (1 - rate) : 0;
    }
    return mask;
  }

  /** A thread's first word by Philox-4×32-10 (Salmon, Moraes, Dror and Shaw 2011). */
  private int philox(int thread) {
    int[] words = {earlier, 0, thread, 0};
    for (int round = 0; round < 10; round++) {
      long left = 0xD251_1F53L * Integer.toUnsignedLong(words[0]);
      long right = 0xCD9E_8D57L * Integer.toUnsignedLong(words[2]);
      words[0] = (int) (right >>> 32) ^ words[1] ^ (seed + round * 0x9E37_79B9);
      words[1] = (int) right;
      words[2] = (int) (left >>> 32) ^ words[3] ^ (round * 0xBB67_AE85);
      words[3] = (int) left;
    }
    return words[0];
  }
}
