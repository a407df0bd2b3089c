package dev.garrison.experiments.inference;

import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.graphs.FloatTensors;
import dev.garrison.experiments.graphs.PixelOps;
import dev.garrison.experiments.images.DisplayOps;
import dev.garrison.experiments.images.ImageTags;
import dev.garrison.experiments.schema.ImageInputs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.ndarray.NdArrays;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.image.DecodeJpeg;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.TString;
import org.tensorflow.types.TUint8;

/** Makes a model's inputs of image files or of pixels. Any thread. */
final class ImageEncoder implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final long MAX_PIXELS = 1 << 26;
  private static final long MAX_BYTES = 1 << 26;

  private final ImageInputs image;
  private final Graph graph = Graphs.empty();
  private final Session session;
  private final Operand<TString> contents;
  private final Operand<TUint8> decoded;
  private final boolean displayed;
  private final Operand<TUint8> opaque;
  private final Operand<TInt32> orientation;
  private final AtomicBoolean warnedOfTags = new AtomicBoolean();
  private final Operand<TUint8> pixels;
  private final Operand<TFloat32> plain;
  private final Operand<TFloat32> resized;
  private final AtomicBoolean warned = new AtomicBoolean();

  ImageEncoder(ImageInputs image, boolean displayed) {
    this.displayed = displayed;
    this.image = image;
    Ops tf = Ops.create(graph);
    PixelOps ops = new PixelOps(tf, image);
    contents = tf.placeholder(TString.class, Placeholder.shape(Shape.scalar()));
    // Reads PNG too. Training decodes with the same method.
    decoded =
        tf.image.decodeJpeg(
            contents,
            DecodeJpeg.channels((long) image.channels().size()),
            DecodeJpeg.dctMethod("INTEGER_ACCURATE"));
    DisplayOps shown = new DisplayOps(tf);
    opaque = shown.onWhite(decoded, contents, tf.constant(true));
    orientation = tf.placeholder(TInt32.class, Placeholder.shape(Shape.scalar()));
    pixels = tf.expandDims(shown.upright(opaque, orientation), tf.constant(0));
    plain = ops.normalized(tf.dtypes.cast(pixels, TFloat32.class));
    // Transposing bytes spares a second copy of a large image as floats
    Operand<TUint8> planes = tf.linalg.transpose(pixels, tf.array(0, 3, 1, 2));
    resized = ops.normalized(ops.resizedPlanes(tf.dtypes.cast(planes, TFloat32.class)));
    session = new Session(graph, ReplicaOptions.defaults().sessionConfig());
  }

  float[] encode(Path file) {
    ImageTags tags = applied(file);
    byte[] encoded = read(file);
    checkSize(file, ImageSize.statedPixels(encoded));
    try (TInt32 turn = TInt32.scalarOf(tags.orientation());
        TString bytes = TString.tensorOfBytes(NdArrays.scalarOfObject(encoded));
        Result result = session.runner().feed(contents, bytes).fetch(decoded).run()) {
      Shape shape = result.get(0).shape();
      checkSize(file, (double) shape.get(0) * shape.get(1));
      Session.Runner runner =
          session
              .runner()
              .feed(orientation, turn)
              .feed(contents, bytes)
              .feed(tags.transparent() ? decoded : opaque, result.get(0));
      int rows = tags.orientation() > 4 ? 1 : 0;
      return encode(runner, shape.get(rows), shape.get(1 - rows));
    } catch (TensorFlowException | TFInvalidArgumentException e) {
      throw new UserException(
          file + ": damaged, or not a JPEG or PNG image; convert it or move it away", e);
    }
  }

  private static void checkSize(Path file, double pixels) {
    if (pixels > MAX_PIXELS) {
      throw new UserException(file + ": has more than 64 megapixels; scale it down");
    }
  }

  /** Tags are applied as in training. Data sets of one size have upright images. */
  private ImageTags applied(Path file) {
    ImageTags found = ImageTags.read(file);
    ImageTags applied =
        displayed
            ? found
            : new ImageTags(
                image.resize() == ImageInputs.Resize.NONE ? found.orientation() : 1, false);
    if (!applied.equals(found) && !warnedOfTags.getAndSet(true)) {
      LOG.warn(
          "{}: its EXIF rotation or transparency is ignored, as in this model's training; to apply them, add \"as-displayed\": true to its schema.json, and delete any digests.json beside it",
          file);
    }
    return applied;
  }

  /** Encodes pixels from 0 to 255, row by row, with channels last. */
  float[] encode(float[] levels, int height, int width) {
    byte[] bytes = new byte[levels.length];
    for (int i = 0; i < bytes.length; i++) {
      float level = levels[i];
      if (!(level >= 0 && level <= 255 && level == Math.rint(level))) {
        throw new UserException(
            "expected pixels as whole numbers from 0 to 255, got "
                + level
                + "; leave them unscaled");
      }
      bytes[i] = (byte) (int) level;
    }
    Shape shape = Shape.of(1, height, width, image.channels().size());
    try (TUint8 tensor = TUint8.tensorOf(shape, DataBuffers.of(bytes))) {
      return encode(session.runner().feed(pixels, tensor), height, width);
    }
  }

  private float[] encode(Session.Runner runner, long height, long width) {
    boolean fixed = image.resize() == ImageInputs.Resize.NONE;
    boolean fits = height == image.height() && width == image.width();
    if (fixed && !fits && !warned.getAndSet(true)) {
      LOG.info(
          "the model was trained on images of {}x{}; others, like one of {}x{}, are scaled and cropped to that",
          image.width(),
          image.height(),
          width,
          height);
    }
    try (Result result = runner.fetch(fixed && fits ? plain : resized).run()) {
      return FloatTensors.values(result.get(0));
    }
  }

  private static byte[] read(Path file) {
    if (UncheckedIo.read(file, () -> Files.size(file)) > MAX_BYTES) {
      throw new UserException(file + ": larger than 64 MiB; scale the image down");
    }
    return UncheckedIo.read(file, () -> Files.readAllBytes(file));
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
