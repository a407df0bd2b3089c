package dev.garrison.experiments.graphs;

import com.google.common.collect.Lists;
import com.google.common.primitives.Floats;
import dev.garrison.experiments.schema.ImageInputs;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.math.Mean;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Prepares pixels as a schema says, with operations that TFLite has too. Pixels are floats from 0
 * to 255, of shape [images, height, width, channels].
 */
public record PixelOps(Ops tf, ImageInputs image) {
  private static final double CROP_MARGIN = 256.0 / 224;

  /** Stretches images to the model's size, or scales them to cover it and cuts out the middle. */
  public Operand<TFloat32> resized(Operand<TFloat32> pixels) {
    return resizedPlanes(tf.linalg.transpose(pixels, tf.array(0, 3, 1, 2)));
  }

  /** The same for pixels of shape [images, channels, height, width]. The result is as usual. */
  public Operand<TFloat32> resizedPlanes(Operand<TFloat32> planes) {
    Operand<TInt32> size = tf.slice(tf.shape(planes), tf.array(2), tf.array(2));
    Operand<TInt32> scaled =
        image.resize() == ImageInputs.Resize.STRETCH
            ? tf.array(image.height(), image.width())
            : tf.math.maximum(covering(size, 0), covering(size, 1));
    Operand<TFloat32> narrow = filtered(planes, filter(size, scaled, 1));
    Operand<TFloat32> small =
        filtered(tf.linalg.transpose(narrow, tf.array(0, 1, 3, 2)), filter(size, scaled, 0));
    return tf.reshape(
        tf.linalg.transpose(small, tf.array(0, 3, 2, 1)),
        tf.array(-1, image.height(), image.width(), image.channels().size()));
  }

  /** Height and width once one axis is scaled to the length wanted. */
  private Operand<TInt32> covering(Operand<TInt32> size, int axis) {
    double margin = image.resize() == ImageInputs.Resize.CENTER_CROP ? CROP_MARGIN : 1;
    int wanted = (int) Math.round(image.shape().get(axis) * margin);
    return tf.math.floorDiv(tf.math.mul(size, tf.constant(wanted)), element(size, axis));
  }

  /** The antialiased triangle filter of one axis, as a matrix [old length, new length]. */
  private Operand<TFloat32> filter(Operand<TInt32> size, Operand<TInt32> scaled, int axis) {
    Operand<TFloat32> before = tf.dtypes.cast(element(size, axis), TFloat32.class);
    Operand<TFloat32> after = tf.dtypes.cast(element(scaled, axis), TFloat32.class);
    Operand<TFloat32> kept = tf.constant((float) image.shape().get(axis));
    Operand<TFloat32> start =
        tf.math.round(tf.math.mul(tf.math.sub(after, kept), tf.constant(0.5f)));
    Operand<TFloat32> stride = tf.math.div(before, after);
    Operand<TFloat32> samples = tf.math.mul(tf.math.add(centres(kept), start), stride);
    Operand<TFloat32> distances =
        tf.math.abs(tf.math.sub(tf.expandDims(centres(before), tf.constant(1)), samples));
    Operand<TFloat32> weights =
        tf.nn.relu(tf.math.sub(tf.math.maximum(stride, tf.constant(1f)), distances));
    return tf.math.div(weights, tf.reduceSum(weights, tf.constant(0)));
  }

  /** Multiplies the last of four axes by a matrix. */
  private Operand<TFloat32> filtered(Operand<TFloat32> planes, Operand<TFloat32> filter) {
    Operand<TInt32> shape = tf.shape(planes);
    Operand<TFloat32> lines =
        tf.reshape(planes, tf.stack(List.of(tf.constant(-1), element(shape, 3))));
    return tf.reshape(
        tf.linalg.matMul(lines, filter),
        tf.concat(
            List.of(tf.slice(shape, tf.array(0), tf.array(3)), tf.array(-1)), tf.constant(0)));
  }

  private Operand<TFloat32> centres(Operand<TFloat32> length) {
    return tf.range(tf.constant(0.5f), length, tf.constant(1f));
  }

  private Operand<TInt32> element(Operand<TInt32> vector, int index) {
    return tf.gather(vector, tf.constant(index), tf.constant(0));
  }

  /** The model's inputs for images of its own size. */
  public Operand<TFloat32> normalized(Operand<TFloat32> pixels) {
    float[] means =
        Floats.toArray(Lists.transform(image.channels(), channel -> 255 * channel.mean()));
    float[] deviations =
        Floats.toArray(Lists.transform(image.channels(), channel -> 255 * channel.deviation()));
    Operand<TFloat32> values =
        tf.math.div(tf.math.sub(pixels, tf.constant(means)), tf.constant(deviations));
    if (!image.standardizeEach()) {
      return values;
    }
    Operand<TFloat32> centred = tf.math.sub(values, meanOfEach(values));
    float leastVariance = 1f / image.height() / image.width() / means.length;
    return tf.math.mul(
        centred,
        tf.math.rsqrt(
            tf.math.maximum(meanOfEach(tf.math.square(centred)), tf.constant(leastVariance))));
  }

  private Operand<TFloat32> meanOfEach(Operand<TFloat32> values) {
    return tf.math.mean(values, tf.array(1, 2, 3), Mean.keepDims(true));
  }
}
