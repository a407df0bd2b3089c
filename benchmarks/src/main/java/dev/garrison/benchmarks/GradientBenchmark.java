package dev.garrison.benchmarks;

import dev.garrison.experiments.Graphs;
import dev.garrison.experiments.ReplicaOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.ndarray.buffer.FloatDataBuffer;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Gradients;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

/**
 * Ways to get ten workers' gradients out of TensorFlow, in one thread. The net has the layers of
 * {@code mlp} on MNIST, and batches have 25 examples. Garrison takes the parts, one worker at a
 * time.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 8, time = 1)
@State(Scope.Benchmark)
public class GradientBenchmark {
  private static final int WORKERS = 10;
  private static final int BATCH = 25;
  private static final int FEATURES = 784;
  private static final int[] SIZES = {FEATURES * 100, 100, 100 * 10, 10};
  private static final int D = SIZES[0] + SIZES[1] + SIZES[2] + SIZES[3];

  /** Whether TensorFlow joins the gradient, or hands the first kernel's part over by itself. */
  @Param({"false", "true"})
  public boolean parts;

  /** Workers in one run of the session; it divides 10. */
  @Param({"1", "5"})
  public int together;

  private final float[][] rows = new float[WORKERS][D];
  private final List<Operand<TFloat32>> feeds = new ArrayList<>();
  private final List<TFloat32> tensors = new ArrayList<>();
  private final List<Operand<TFloat32>> fetches = new ArrayList<>();
  private Graph graph;
  private Session session;

  /** Builds one net for each worker of a run; they share the weights. */
  @Setup
  public void setUp() {
    graph = Graphs.empty();
    Ops tf = Ops.create(graph);
    Operand<TFloat32> parameters = feed(tf, Shape.of(D));
    List<Operand<TFloat32>> weights =
        List.copyOf(
            tf.splitV(parameters, tf.constant(SIZES), tf.constant(0), (long) SIZES.length)
                .output());
    for (int worker = 0; worker < together; worker++) {
      Gradients slopes =
          tf.gradients(loss(tf, weights, feed(tf, Shape.of(BATCH, FEATURES))), weights);
      List<Operand<TFloat32>> joined = new ArrayList<>();
      for (int k = 0; k < SIZES.length; k++) {
        (parts && k == 0 ? fetches : joined).add(slopes.dy(k));
      }
      fetches.add(tf.concat(joined, tf.constant(0)));
    }
    session = new Session(graph, ReplicaOptions.defaults().sessionConfig());
  }

  private Operand<TFloat32> feed(Ops tf, Shape shape) {
    Operand<TFloat32> place = tf.placeholder(TFloat32.class, Placeholder.shape(shape));
    feeds.add(place);
    tensors.add(
        TFloat32.tensorOf(
            shape, DataBuffers.of(Rows.random(1, (int) shape.size())[0], true, false)));
    return place;
  }

  private static Operand<TFloat32> loss(
      Ops tf, List<Operand<TFloat32>> weights, Operand<TFloat32> inputs) {
    Operand<TFloat32> hidden = tf.nn.relu(dense(tf, inputs, weights.get(0), weights.get(1), 100));
    Operand<TFloat32> outputs = dense(tf, hidden, weights.get(2), weights.get(3), 10);
    return tf.math.mean(tf.math.square(outputs), tf.array(0, 1));
  }

  private static Operand<TFloat32> dense(
      Ops tf,
      Operand<TFloat32> inputs,
      Operand<TFloat32> kernel,
      Operand<TFloat32> bias,
      int units) {
    return tf.nn.biasAdd(tf.linalg.matMul(inputs, tf.reshape(kernel, tf.array(-1, units))), bias);
  }

  /** Frees TensorFlow's memory. */
  @TearDown(Level.Trial)
  public void tearDown() {
    session.close();
    graph.close();
    tensors.forEach(TFloat32::close);
  }

  /** The time is that of one gradient, until it is in its worker's row. */
  @Benchmark
  @OperationsPerInvocation(WORKERS)
  @Fork(value = 1, jvmArgsAppend = "-Dorg.bytedeco.javacpp.maxphysicalbytes=0")
  public float[][] gradient() {
    for (int first = 0; first < WORKERS; first += together) {
      Session.Runner runner = session.runner();
      for (int k = 0; k < feeds.size(); k++) {
        runner.feed(feeds.get(k), tensors.get(k));
      }
      fetches.forEach(runner::fetch);
      try (Result result = runner.run()) {
        for (int k = 0, at = 0; k < result.size(); k++) {
          FloatDataBuffer part = result.get(k).asRawTensor().data().asFloats();
          int length = (int) part.size();
          part.read(rows[first + at / D], at % D, length);
          at += length;
        }
      }
    }
    return rows;
  }
}
