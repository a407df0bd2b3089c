package dev.garrison.runner.process;

import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.GraphOptions;
import org.tensorflow.proto.OptimizerOptions;
import org.tensorflow.proto.RewriterConfig;

/** Settings of the parameter server's own TensorFlow sessions. */
public final class SessionConfig {
  private SessionConfig() {}

  /**
   * Runs operations in the calling thread, on the CPU, exactly as the graph defines them.
   *
   * @param threads threads for one large operation. TensorFlow has one pool of them per process and
   *     sizes it for the first session, so every session of a run asks for the same number
   */
  public static ConfigProto of(int threads) {
    // No graph rewriting: replacing a product with 1 by its operand could make a variable share the
    // memory of a fed tensor, and reordering sums would change bits.
    GraphOptions options =
        GraphOptions.newBuilder()
            .setOptimizerOptions(
                OptimizerOptions.newBuilder().setOptLevel(OptimizerOptions.Level.L0))
            .setRewriteOptions(RewriterConfig.newBuilder().setDisableMetaOptimizer(true))
            .build();
    return ConfigProto.newBuilder()
        .putDeviceCount("GPU", 0)
        .setIntraOpParallelismThreads(threads)
        .setInterOpParallelismThreads(-1)
        .setGraphOptions(options)
        .build();
  }
}
