package dev.garrison.experiments.datasets;

import dev.garrison.experiments.Graphs;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.NdArrays;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TString;
import org.tensorflow.types.TUint8;

/** Decodes the small images in examples one by one. Any thread, several at a time. */
final class ImageDecoder implements AutoCloseable {
  private final Graph graph = Graphs.empty();
  private final Placeholder<TString> example;
  private final Operand<TUint8> decoded;
  private final Session session;

  ImageDecoder() {
    Ops tf = Ops.create(graph);
    example = tf.placeholder(TString.class, Placeholder.shape(Shape.scalar()));
    ImageOps ops = new ImageOps(tf);
    decoded = ops.decoded(ops.encodedIn(example));
    session = new Session(graph, ImagePipeline.CONFIG);
  }

  /**
   * Decodes the JPEG or PNG image of an example.
   *
   * @param record an encoded {@code tf.train.Example} with the feature {@code image/encoded}
   * @param pixels gets its pixels, row by row, three colours each
   * @param to where to begin
   * @return whether it has the size of those in an {@link ImageBlock}; if not, nothing is written
   * @throws RuntimeException one of TensorFlow's, if it has no such image
   */
  boolean decode(byte[] record, byte[] pixels, int to) {
    try (TString fed = TString.tensorOfBytes(NdArrays.scalarOfObject(record));
        Result result = session.runner().feed(example, fed).fetch(decoded).run()) {
      TUint8 values = (TUint8) result.get(0);
      boolean fits =
          values.shape().equals(Shape.of(ImageBlock.SIDE, ImageBlock.SIDE, ImageBlock.CHANNELS));
      if (fits) {
        values.asRawTensor().data().read(pixels, to, ImageBlock.BYTES);
      }
      return fits;
    }
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
