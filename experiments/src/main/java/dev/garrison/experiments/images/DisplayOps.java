package dev.garrison.experiments.images;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.image.DecodePng;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.TString;
import org.tensorflow.types.TUint8;

/**
 * Applies {@link ImageTags} to an image of shape [height, width, channels]. A plain image keeps
 * every bit.
 *
 * @param tf where the operations go
 */
public record DisplayOps(Ops tf) {
  /** A PNG file of one opaque pixel, which stands in for the alpha channel of opaque images. */
  private static final String OPAQUE =
      "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAAC0lEQVR4nGP4DwQACfsD_fteaysAAAAASUVORK5CYII=";

  /** Turns and mirrors an image as its orientation, a scalar from 1 to 8, says. */
  public Operand<TUint8> upright(Operand<TUint8> image, Operand<TInt32> orientation) {
    // Whether rows and columns are then reversed, for the orientations 1 to 4 and again 5 to 8
    boolean[][] reversed = {{false, false}, {false, true}, {true, true}, {true, false}};
    Operand<TInt32> row =
        tf.math.floorMod(tf.math.sub(orientation, tf.constant(1)), tf.constant(4));
    Operand<TInt32> axes =
        tf.dtypes.cast(
            tf.reshape(
                tf.where(tf.gather(tf.constant(reversed), row, tf.constant(0))), tf.array(-1)),
            TInt32.class);
    Operand<TInt32> order =
        tf.select(
            tf.math.greater(orientation, tf.constant(4)), tf.array(1, 0, 2), tf.array(0, 1, 2));
    return tf.reverse(tf.linalg.transpose(image, order), axes);
  }

  /** Puts white behind an image that was decoded without its alpha channel. */
  public Operand<TUint8> onWhite(
      Operand<TUint8> image, Operand<TString> file, Operand<TBool> transparent) {
    Operand<TUint8> rgba =
        tf.image.decodePng(
            tf.select(transparent, file, tf.io.decodeBase64(tf.constant(OPAQUE))),
            TUint8.class,
            DecodePng.channels(4L));
    Operand<TFloat32> white = tf.constant(255f);
    Operand<TFloat32> alpha =
        tf.math.div(
            tf.dtypes.cast(tf.slice(rgba, tf.array(0, 0, 3), tf.array(-1, -1, 1)), TFloat32.class),
            white);
    Operand<TFloat32> ink =
        tf.math.mul(alpha, tf.math.sub(white, tf.dtypes.cast(image, TFloat32.class)));
    return tf.dtypes.cast(tf.math.round(tf.math.sub(white, ink)), TUint8.class);
  }
}
