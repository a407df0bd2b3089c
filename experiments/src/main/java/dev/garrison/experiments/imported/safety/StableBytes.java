package dev.garrison.experiments.imported.safety;

import com.google.protobuf.CodedOutputStream;
import dev.garrison.core.files.UncheckedIo;
import org.tensorflow.proto.SavedModel;

/** Serializes equal models to equal bytes: TensorFlow lists a node's attributes in any order. */
public final class StableBytes {
  private StableBytes() {}

  /** The contents of {@code saved_model.pb}. */
  public static byte[] of(SavedModel saved) {
    byte[] bytes = new byte[saved.getSerializedSize()];
    CodedOutputStream out = CodedOutputStream.newInstance(bytes);
    out.useDeterministicSerialization();
    UncheckedIo.run(() -> saved.writeTo(out));
    return bytes;
  }
}
