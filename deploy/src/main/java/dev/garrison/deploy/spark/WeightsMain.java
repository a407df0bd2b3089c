package dev.garrison.deploy.spark;

import dev.garrison.core.cli.Program;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.weights.StoredModel;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.logging.log4j.LogManager;

/**
 * Copies a model's weights out of its checkpoint. That takes TensorFlow's native library, which
 * stays out of Spark's processes, since these may have another version of it.
 */
public final class WeightsMain extends ConsoleProgram {
  private WeightsMain() {}

  /**
   * Writes the weights as big-endian floats, and ends the process with its status.
   *
   * @param args the run's folder, and the file to write
   */
  public static void main(String[] args) {
    System.exit(
        Program.<RuntimeException>run(() -> {
          Files.write(Path.of(args[1]), read(Path.of(args[0])));
          return 0;
        }));
  }

  static byte[] read(Path run) {
    StoredModel model = StoredModel.read(run, 1);
    if (model.isBalanced()) {
      LogManager.getLogger().warn(ProbabilityNote.BALANCED.text());
    }
    ByteBuffer bytes = ByteBuffer.allocate(Math.multiplyExact(Float.BYTES, model.values().length));
    bytes.asFloatBuffer().put(model.values());
    return bytes.array();
  }
}
