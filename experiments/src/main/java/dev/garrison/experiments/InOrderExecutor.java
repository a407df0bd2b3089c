package dev.garrison.experiments;

import com.google.common.collect.Streams;
import java.util.regex.Pattern;
import org.tensorflow.Graph;
import org.tensorflow.proto.ConfigProto;

/**
 * Chooses TensorFlow's single-threaded executor where a graph allows it. That one runs the
 * operations in a fixed order, and keeps no account of which are ready. Any thread.
 */
final class InOrderExecutor {
  /**
   * That executor knows no branches, loops or references. AccumulateNV2 becomes a reference, and a
   * function may hide anything. AddN begins with a term whose memory is free, so another order of
   * operations could change its bits.
   */
  private static final Pattern UNFIT =
      Pattern.compile(
          "Switch|Merge|Enter|Ref.*|.*Variable.*|Accumulate.*|AddN|.*(Call|If|While|Case)|.*_.*");

  private InOrderExecutor() {}

  /** The settings for a session of this graph in this process. */
  static ConfigProto config(Graph graph, ReplicaOptions options) {
    ConfigProto.Builder config = options.sessionConfig().toBuilder();
    if (!options.gpu()
        && Streams.stream(graph.operations()).noneMatch(op -> UNFIT.matcher(op.type()).matches())) {
      config.getExperimentalBuilder().setExecutorType("SINGLE_THREADED_EXECUTOR");
    }
    return config.build();
  }
}
