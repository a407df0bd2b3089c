package org.example;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Requirement;
import dev.garrison.aggregators.Requires;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.Graphs;
import java.util.Arrays;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.StdArrays;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** Each coordinate's lower median, computed by TensorFlow. */
@Plugin(name = "graph-median", summary = "coordinate-wise median as graph operations")
@Requires(perF = 2, plus = 1)
public final class GraphMedian implements Aggregator, AutoCloseable {
  private final Requirement requirement = Requirement.of(GraphMedian.class);
  private final int f;
  private final Graph graph;
  private final Operand<TFloat32> rows;
  private final Operand<TFloat32> median;
  private Session session;

  public GraphMedian(Cohort cohort) {
    requirement.check(cohort);
    f = cohort.f();
    graph = Graphs.empty();
    Ops tf = Ops.create(graph);
    rows = tf.placeholder(TFloat32.class);
    // NaN has no place in an order, so it counts as the largest value
    Operand<TFloat32> ordered = tf.select(tf.math.isNan(rows), tf.constant(Float.MAX_VALUE), rows);
    Operand<TInt32> count = tf.gather(tf.shape(rows), tf.constant(0), tf.constant(0));
    Operand<TInt32> middle = tf.math.floorDiv(tf.math.sub(count, tf.constant(1)), tf.constant(2));
    median = tf.nn.nthElement(tf.linalg.transpose(ordered, tf.array(1, 0)), middle);
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    requirement.checkStep(proposals.count(), f);
    if (session == null) {
      session = new Session(graph, ConfigProto.newBuilder().putDeviceCount("GPU", 0).build());
    }
    float[][] matrix = new float[proposals.count()][];
    Arrays.setAll(matrix, proposals::row);
    try (TFloat32 input = TFloat32.tensorOf(StdArrays.ndCopyOf(matrix));
        Result result = session.runner().feed(rows, input).fetch(median).run()) {
      result.get(0).asRawTensor().data().asFloats().read(out);
    }
  }

  @Override
  public void close() {
    if (session != null) {
      session.close();
    }
    graph.close();
  }
}
