package dev.garrison.experiments;

import dev.garrison.core.DataShape;
import dev.garrison.experiments.internal.tuning.TunedGraph;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.proto.GraphDef;

/** The sessions that compute a model's gradients, one for each batch size. Any thread. */
final class GradientSessions implements AutoCloseable {
  private final ModelGraph model;
  private final DataShape data;
  private final boolean tuned;
  private final Function<Graph, Session> open;
  private final ReadWriteLock use = new ReentrantReadWriteLock();
  private final Map<Integer, Graph> graphs = new HashMap<>();
  private final Map<Graph, Session> sessions = new HashMap<>();

  /**
   * @param tuned whether to compute a {@link TunedGraph}, and not the model's own
   */
  GradientSessions(ModelGraph model, DataShape data, boolean tuned, Function<Graph, Session> open) {
    this.model = model;
    this.data = data;
    this.tuned = tuned;
    this.open = open;
  }

  /** For one thread at a time; closed before this. */
  synchronized Gradients gradients(int batchSize) {
    Graph graph = tuned ? graphs.computeIfAbsent(batchSize, this::tune) : model.graph();
    return new GraphGradients(
        model,
        graph,
        sessions.computeIfAbsent(graph, open),
        use.readLock(),
        new BatchTensors(data, batchSize));
  }

  private Graph tune(int batchSize) {
    List<String> kept =
        Stream.concat(model.feeds().stream(), model.fetches(true, true).stream())
            .map(end -> end.op().name())
            .toList();
    Map<String, Long> lengths =
        Map.of(
            model.inputs().op().name(),
            (long) batchSize,
            model.targets().op().name(),
            (long) batchSize * data.targets());
    try (Graph scratch = Graphs.empty()) {
      GraphDef definition = TunedGraph.of(model.graph().toGraphDef(), kept, lengths, scratch);
      Graph graph = Graphs.empty();
      graph.importGraphDef(definition);
      return graph;
    }
  }

  @Override
  public synchronized void close() {
    use.writeLock().lock();
    try {
      sessions.values().forEach(Session::close);
      graphs.values().forEach(Graph::close);
    } finally {
      use.writeLock().unlock();
    }
  }
}
