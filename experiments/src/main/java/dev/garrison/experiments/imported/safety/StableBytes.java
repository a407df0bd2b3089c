package dev.garrison.experiments.imported.safety;

import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.tensorflow.proto.SavedModel;

/** Serializes equal models to equal bytes: TensorFlow lists a node's attributes in any order. */
public final class StableBytes {
  private StableBytes() {}

  /** The contents of {@code saved_model.pb}. */
  public static byte[] of(SavedModel saved) {
    byte[] bytes = new byte[saved.getSerializedSize()];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    out.useDeterministicSerialization();
    try {
      saved.writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes;
  }
}
