package dev.garrison.deploy.spark;

import dev.garrison.core.UserException;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.reading.BinaryCells;
import dev.garrison.experiments.inference.DenseNet;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.inference.InferenceSession;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A trained model that answers one encoded row at a time, as an expression has to. Thread-safe. */
final class RowModel {
  private static final Cleaner CLEANER = Cleaner.create();

  private final Schema schema;
  private final SchemaAnnotations annotations;
  private final UnaryOperator<float[]> net;

  /** Takes a run's schema and graph, and the output of {@link WeightsMain}. */
  RowModel(String schemaJson, byte[] savedModel, byte[] weights) {
    schema = Schema.parse(schemaJson, Schema.FILE_NAME);
    annotations = SchemaAnnotations.parse(schemaJson, Schema.FILE_NAME);
    InferenceGraph graph = InferenceGraph.parse(savedModel);
    float[] values = new float[weights.length / Float.BYTES];
    ByteBuffer.wrap(weights).asFloatBuffer().get(values);
    Optional<DenseNet> dense = DenseNet.of(graph, values);
    net = dense.isPresent() ? dense.get()::apply : inTensorFlow(graph, values);
  }

  private UnaryOperator<float[]> inTensorFlow(InferenceGraph graph, float[] values) {
    // As in bin/jvm: JavaCPP would otherwise limit the memory of the whole process
    System.getProperties().putIfAbsent("org.bytedeco.javacpp.maxphysicalbytes", "0");
    graph.checkSafe();
    InferenceSession session = new InferenceSession(graph, values, schema.shape());
    // Spark does not say when a model is no longer used
    CLEANER.register(this, session::close);
    return inputs -> {
      try {
        return session.run(inputs, 1);
      } finally {
        Reference.reachabilityFence(this);
      }
    };
  }

  /**
   * Begins a table. The function gives a row's probabilities or its value, and is not thread-safe.
   * An empty row ends the table, and logs the warnings about it.
   */
  Function<byte[], double[]> open(byte[] header) {
    Queue<ByteBuffer> pending = new ArrayDeque<>();
    TableReader reader =
        TableReader.open(
            BinaryCells.table("a partition", ByteBuffer.wrap(header), pending::poll),
            schema,
            annotations);
    float[] inputs = new float[schema.shape().features()];
    return row -> {
      if (row.length > 0) {
        pending.add(ByteBuffer.wrap(row));
      }
      return reader.read(inputs, 1) == 0 ? new double[0] : answer(net.apply(inputs));
    };
  }

  private double[] answer(float[] outputs) {
    double[] answer = new double[outputs.length];
    for (int k = 0; k < outputs.length; k++) {
      if (!Float.isFinite(outputs[k])) {
        throw new UserException(
            "the model answers %s for a row; check that its values are like the training data's, and that the run did not diverge"
                .formatted(outputs[k]));
      }
      answer[k] =
          schema.label() instanceof Label.Value value
              ? value.scaling().invert(outputs[k])
              : outputs[k];
    }
    return answer;
  }
}
