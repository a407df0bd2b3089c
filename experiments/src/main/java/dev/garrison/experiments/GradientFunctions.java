package dev.garrison.experiments;

import static com.google.common.base.Preconditions.checkState;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.device.DeviceFunction;
import dev.garrison.experiments.device.DeviceTensor;
import dev.garrison.experiments.device.FunctionGraph;
import dev.garrison.experiments.device.TensorFlowDevice;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.tensorflow.ConcreteFunction;
import org.tensorflow.Operand;
import org.tensorflow.Signature;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt64;

/**
 * A model's gradient as functions on a device, one for each {@link Kind}. Each takes the parameters
 * and a request, which is one vector with all else that a gradient depends on. It returns the loss
 * with the statistics behind it, and then the gradient. Thread-safe.
 */
final class GradientFunctions {
  /** A seed travels as four floats of this many bits, which they hold exactly. */
  private static final int SEED_BITS = 16;

  private static final int SEED_PARTS = Long.SIZE / SEED_BITS;

  /** Requests of a multiple of this length share the memory in which they were uploaded. */
  private static final int ALIGNMENT = 64;

  /** What a function is built for. */
  record Kind(int batchSize, boolean hasOffsets, boolean hasGradient) {}

  final DeviceSpace<DeviceTensor> space;
  final TensorFlowDevice device;
  final DataShape data;
  private final ModelGraph model;
  private final boolean withoutOneDnn;
  private final Map<Kind, DeviceFunction> functions = new ConcurrentHashMap<>();

  GradientFunctions(
      DeviceSpace<DeviceTensor> space, ModelGraph model, DataShape data, boolean withoutOneDnn) {
    this.space = space;
    this.device = (TensorFlowDevice) space.device();
    this.model = model;
    this.data = data;
    this.withoutOneDnn = withoutOneDnn;
  }

  /** Returns the length of a request. */
  int requestLength(int batchSize) {
    int used =
        Math.toIntExact(
            (long) batchSize * (data.features() + data.targets()) + SEED_PARTS + data.classes());
    return Math.ceilDiv(used, ALIGNMENT) * ALIGNMENT;
  }

  /** Writes a request: the inputs, the targets, the seed, and any offsets. */
  static void write(BatchGradient wanted, FloatBuffer request) {
    request.put(wanted.batch().inputs()).put(wanted.batch().targets());
    for (int part = 0; part < SEED_PARTS; part++) {
      request.put((char) (wanted.seed().value() >>> (part * SEED_BITS)));
    }
    request.put(wanted.offsets());
  }

  DeviceFunction of(Kind kind) {
    return functions.computeIfAbsent(kind, this::define);
  }

  private DeviceFunction define(Kind kind) {
    if (!kind.hasOffsets) {
      return define(kind, model);
    }
    checkState(!(model.model instanceof ModelWithGradient), "the model computes its own loss");
    try (ModelGraph shifted = new ModelGraph(model.model, data, model.l1, model.l2, true)) {
      return define(kind, shifted);
    }
  }

  private DeviceFunction define(Kind kind, ModelGraph source) {
    return device.defineModel(
        "the gradient of " + source.name(),
        withoutOneDnn,
        graph -> {
          Ops tf = graph.tf();
          List<Operand<TFloat32>> results = call(tf, source, kind, arguments(graph, source, kind));
          int parts = kind.hasGradient ? source.gradient.size() : 0;
          List<Operand<TFloat32>> summary = new ArrayList<>(results);
          summary.subList(1, 1 + parts).clear();
          graph.output(joined(tf, summary));
          if (kind.hasGradient) {
            graph.output(joined(tf, results.subList(1, 1 + parts)));
          }
        });
  }

  /** Returns the values of {@link ModelGraph#feeds}. */
  private List<Operand<?>> arguments(FunctionGraph graph, ModelGraph source, Kind kind) {
    Ops tf = graph.tf();
    Operand<TFloat32> parameters = graph.input(TFloat32.class, Shape.of(source.dimension));
    Operand<TFloat32> request =
        graph.input(TFloat32.class, Shape.of(requestLength(kind.batchSize)));
    int targets = kind.batchSize * data.features();
    int seed = targets + kind.batchSize * data.targets();
    int offsets = seed + SEED_PARTS;
    Shape inputs = ModelGraph.inputShape(data).tail().prepend(kind.batchSize);
    List<Operand<?>> arguments = new ArrayList<>();
    arguments.add(tf.reshape(parameters, tf.array(source.dimension)));
    arguments.add(tf.reshape(part(tf, request, 0, targets), tf.constant(inputs)));
    arguments.add(part(tf, request, targets, seed));
    if (kind.hasOffsets) {
      arguments.add(part(tf, request, offsets, offsets + data.classes()));
    }
    if (source.draws()) {
      Operand<TInt64> parts = tf.dtypes.cast(part(tf, request, seed, offsets), TInt64.class);
      long[] shifts = LongStream.range(0, SEED_PARTS).map(part -> part * SEED_BITS).toArray();
      arguments.add(tf.reduceSum(tf.bitwise.leftShift(parts, tf.constant(shifts)), tf.constant(0)));
    }
    return arguments;
  }

  private static Operand<TFloat32> part(Ops tf, Operand<TFloat32> vector, int from, int to) {
    return tf.slice(vector, tf.array(from), tf.array(to - from));
  }

  /**
   * Returns {@link ModelGraph#fetches} as vectors. The statistics are always among them, so that
   * asking for them changes no bit of the gradient.
   */
  private static List<Operand<TFloat32>> call(
      Ops tf, ModelGraph source, Kind kind, List<Operand<?>> arguments) {
    Signature.Builder signature = Signature.builder();
    Map<String, Operand<?>> named = new HashMap<>();
    List<Operand<?>> feeds = source.feeds();
    for (int k = 0; k < feeds.size(); k++) {
      signature.input("feed" + k, feeds.get(k));
      named.put("feed" + k, arguments.get(k));
    }
    List<Operand<?>> fetches = source.fetches(kind.hasGradient, true);
    for (int k = 0; k < fetches.size(); k++) {
      signature.output("fetch" + k, fetches.get(k));
    }
    try (ConcreteFunction function = ConcreteFunction.create(signature.build(), source.graph)) {
      Map<String, Operand<?>> results = function.call(tf, named);
      return IntStream.range(0, fetches.size())
          .<Operand<TFloat32>>mapToObj(k ->
              tf.reshape(results.get("fetch" + k).asOutput().expect(TFloat32.class), tf.array(-1)))
          .toList();
    }
  }

  private static Operand<TFloat32> joined(Ops tf, List<Operand<TFloat32>> vectors) {
    return vectors.size() == 1 ? vectors.getFirst() : tf.concat(vectors, tf.constant(0));
  }
}
