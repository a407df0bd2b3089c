package dev.garrison.experiments.tuning;

import dev.garrison.experiments.graphs.EmptyGraph;
import java.util.function.Function;
import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.proto.GraphDef;

/** A session with its graph. Any thread. */
public record GraphSession(Graph graph, Session session, boolean ownsGraph)
    implements AutoCloseable {

  /** Opens a session of a graph that the caller closes later. */
  public static GraphSession of(Graph graph, Function<Graph, Session> open) {
    return new GraphSession(graph, open.apply(graph), false);
  }

  /** Opens a session of a new graph, which is closed with it. */
  public static GraphSession of(GraphDef definition, Function<Graph, Session> open) {
    Graph graph = EmptyGraph.create();
    try {
      graph.importGraphDef(definition);
      return new GraphSession(graph, open.apply(graph), true);
    } catch (RuntimeException e) {
      graph.close();
      throw e;
    }
  }

  @Override
  public void close() {
    session.close();
    if (ownsGraph) {
      graph.close();
    }
  }
}
