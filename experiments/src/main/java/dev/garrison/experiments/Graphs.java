package dev.garrison.experiments;

import dev.garrison.experiments.graphs.EmptyGraph;
import org.tensorflow.Graph;

/** Where every graph of TensorFlow begins. Any thread. */
public final class Graphs {
  private Graphs() {}

  /**
   * A graph without nodes, which the caller closes.
   *
   * <p>TensorFlow Java numbers nodes in the digits of the JVM's locale, and TensorFlow takes only 0
   * to 9. Where the locale has others, its own with these takes its place in the whole JVM.
   */
  public static Graph empty() {
    return EmptyGraph.create();
  }
}
