package dev.garrison.experiments.imported;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.garrison.core.UserException;
import dev.garrison.core.files.KerasFiles;
import dev.garrison.experiments.ModelFile;
import java.io.IOException;
import java.nio.file.Path;
import org.tensorflow.proto.MetaGraphDef;
import org.tensorflow.proto.SavedModel;

/**
 * What a SavedModel's folder says, read but not run. Immutable.
 *
 * @param graph with tag {@code serve}
 * @param bytes the file itself
 * @param hash SHA-256 of the file, in hexadecimal digits
 */
record SavedModelFile(MetaGraphDef graph, ByteSource bytes, String hash) {
  private static final String NAME = "saved_model.pb";
  private static final String TAG = "serve";

  /**
   * Reads {@code saved_model.pb}.
   *
   * @throws UserException if it is not there, too large or something else
   */
  static SavedModelFile read(ModelFile file, Path dir) {
    try {
      ByteSource bytes = file.read(dir.resolve(NAME));
      return new SavedModelFile(
          serving(SavedModel.parseFrom(bytes.read())),
          bytes,
          bytes.hash(Hashing.sha256()).toString());
    } catch (InvalidProtocolBufferException e) {
      throw new UserException(NAME + ": not a SavedModel", e);
    } catch (IOException e) {
      if (KerasFiles.matches(dir.toString())) {
        throw new UserException("a Keras file is no SavedModel", e).withRemedy(KerasFiles.REMEDY);
      }
      throw UserException.unreadable(NAME, e);
    }
  }

  private static MetaGraphDef serving(SavedModel model) {
    return model.getMetaGraphsList().stream()
        .filter(graph -> graph.getMetaInfoDef().getTagsList().contains(TAG))
        .findFirst()
        .orElseThrow(() -> new UserException(NAME + ": no graph has the tag " + TAG));
  }
}
