package dev.garrison.experiments.inference;

import com.google.common.base.Preconditions;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import dev.garrison.core.DataShape;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.graphs.FloatTensors;
import dev.garrison.experiments.tuning.Fallbacks;
import dev.garrison.experiments.tuning.ForwardSession;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.tensorflow.Graph;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.types.TFloat32;

/** A graph with its weights, ready to compute. Any thread. */
public final class InferenceSession implements AutoCloseable {

  /** Why a model with several targets is refused in a vote. */
  public static final String SEVERAL_TARGETS =
      "the model has several outputs per example, so it cannot vote; give it alone to garrison predict";

  private final InferenceGraph function;
  private final DataShape data;
  private final Graph graph;
  private final ForwardSession session;
  private final Map<String, TFloat32> weights = new LinkedHashMap<>();

  /**
   * @param values of all variables, one after the other; copied
   * @param data the shape that the schema gives
   * @throws UserException if the graph takes or gives another shape
   */
  public InferenceSession(InferenceGraph function, float[] values, DataShape data) {
    check(function, data);
    this.function = function;
    this.data = data;
    graph = Graphs.empty();
    try {
      graph.importGraphDef(function.graph());
    } catch (TensorFlowException | TFInvalidArgumentException e) {
      graph.close();
      throw new UserException("the graph is damaged; copy or export it again", e);
    }
    session =
        ForwardSession.of(
            graph,
            ReplicaOptions.defaults().sessionConfig(),
            ForwardSession.needsCheck(function.graph()),
            new Fallbacks());
    int from = 0;
    for (InferenceGraph.Variable variable : function.variables()) {
      weights.put(
          variable.name(),
          FloatTensors.of(Shape.of(Longs.toArray(variable.shape())), values, from));
      from += variable.size();
    }
  }

  private static void check(InferenceGraph function, DataShape data) {
    List<Integer> input =
        InferenceGraph.sizes(function.input().getTensorShape()).stream().skip(1).toList();
    List<Integer> output = InferenceGraph.sizes(function.output().getTensorShape());

    int width = Math.max(1, data.classes());
    // A regression may have any number of targets, which the schema does not record
    boolean open =
        output.size() < 2
            || Iterables.getLast(output) <= 0
            || (function.isRegression() && !data.isClassification());
    int given = open ? width : Iterables.getLast(output);
    if (!input.equals(data.input()) || given != width) {
      throw new UserException(
          "schema.json describes %s inputs and %d outputs, but the model has %s and %d; restore that file"
              .formatted(data.input(), width, input, given));
    }
  }

  /** For each of the first {@code rows} encoded examples, its probabilities or its scaled value. */
  public float[] run(float[] inputs, int rows) {
    try (TFloat32 batch =
        FloatTensors.of(Shape.of(Longs.toArray(data.input())).prepend(rows), inputs, 0)) {
      UnaryOperator<Session.Runner> request =
          runner -> {
            weights.forEach(runner::feed);
            return runner
                .feed(function.input().getName(), batch)
                .fetch(function.output().getName());
          };
      try (Result result = session.run(rows, request)) {
        return FloatTensors.values(result.get(0));
      }
    } catch (TFInvalidArgumentException e) {
      throw new UserException(
          "the model refuses these examples: " + Reason.of(e).lines().findFirst().orElse(""), e);
    }
  }

  /** Writes the graph and the weights into an empty folder, as a SavedModel. */
  public synchronized void writeTo(Path dir) throws IOException {
    Preconditions.checkState(!weights.isEmpty(), "the model is closed");
    ModelExport.writeFiles(dir, function.savedModel().get(), weights);
  }

  @Override
  public synchronized void close() {
    session.close();
    graph.close();
    weights.values().forEach(TFloat32::close);
    weights.clear();
  }
}
