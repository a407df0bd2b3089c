package dev.garrison.experiments.device;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.aggregators.space.Device;
import dev.garrison.aggregators.space.Formula;
import java.nio.FloatBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.UnaryOperator;
import org.bytedeco.javacpp.FloatPointer;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.ConfigProto;
import org.tensorflow.proto.FunctionDefLibrary;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TFloat64;
import org.tensorflow.types.TInt64;

/**
 * One of TensorFlow's devices. Each operation is a function that is built at its first use.
 * Thread-safe.
 *
 * <p>TensorFlow's own kernels take floats below 2<sup>−126</sup> for zero.
 */
public final class TensorFlowDevice implements Device<DeviceTensor> {
  /** XLA would take minutes for a longer formula, like a median of over a hundred rows. */
  private static final int COMPILED_INSTRUCTIONS = 4000;

  private static final int KEPT_NUMBERS = 256;

  private record Zeros(int dimension) {}

  private record Gather(int count) {}

  private record Totals(Formula formula) {}

  private record Split(int count) {}

  private record Join(int count) {}

  final EagerContext context;
  private final boolean compiles;
  private final Products products = new Products(this, Products.SLAB_VALUES);
  private final Map<Object, DeviceFunction> functions = new ConcurrentHashMap<>();
  private final AtomicLong defined = new AtomicLong();

  /** The numbers used last, since an upload waits for the device. Guarded by itself. */
  private final LinkedHashMap<ImmutableDoubleArray, DeviceTensor> numbers =
      LinkedHashMap.newLinkedHashMap(KEPT_NUMBERS);

  /**
   * @param config that of the process's sessions, which share the device's memory
   * @param compiles whether XLA compiles what gains by it
   */
  public TensorFlowDevice(ConfigProto config, boolean isGpu, boolean compiles) {
    context = new EagerContext(config, isGpu);
    this.compiles = compiles;
  }

  /** Returns whether this is a GPU, and not the processor. */
  public boolean isGpu() {
    return context.isGpu;
  }

  /**
   * Returns the bytes that TensorFlow may take on a GPU: what was free when this process first used
   * it, less a reserve for NVIDIA's libraries. Empty for the processor.
   */
  @Override
  public OptionalLong memory() {
    return isGpu() ? OptionalLong.of(context.memoryLimit()) : OptionalLong.empty();
  }

  /** Returns a function that runs exactly as it is defined, on TensorFlow's own kernels. */
  public DeviceFunction define(String description, Consumer<FunctionGraph> definition) {
    return define(description, false, definition, library -> library);
  }

  private DeviceFunction define(
      String description,
      boolean compile,
      Consumer<FunctionGraph> definition,
      UnaryOperator<FunctionDefLibrary> rewrite) {
    FunctionDefLibrary library = rewrite.apply(FunctionGraph.build("GarrisonFunction", definition));
    return new DeviceFunction(
        context,
        Libraries.withSuffix(library, "_" + defined.incrementAndGet()),
        description,
        compile && compiles);
  }

  /**
   * Returns a model's function, with {@link OrderedKernels}, and compiled where that can be done.
   *
   * @param withoutOneDnn whether to keep a processor's oneDNN out, for a model that nobody checked
   */
  public DeviceFunction defineModel(
      String description, boolean withoutOneDnn, Consumer<FunctionGraph> definition) {
    return define(
        description,
        true,
        definition,
        library -> {
          FunctionDefLibrary ordered = OrderedKernels.in(library);
          return withoutOneDnn && !compiles ? Libraries.withoutOneDnn(ordered) : ordered;
        });
  }

  DeviceFunction cached(
      Object key, String description, boolean compile, Consumer<FunctionGraph> definition) {
    return functions.computeIfAbsent(
        key, _ -> define(description, compile, definition, library -> library));
  }

  /** Returns at least one number as a vector of doubles, which the caller closes. */
  public DeviceTensor numbers(double... values) {
    ImmutableDoubleArray key = ImmutableDoubleArray.copyOf(values);
    synchronized (numbers) {
      DeviceTensor kept = numbers.containsKey(key) ? numbers.get(key) : context.upload(values);
      numbers.putLast(key, kept);
      if (numbers.size() > KEPT_NUMBERS) {
        numbers.pollFirstEntry().getValue().close();
      }
      return context.copy(kept, kept.place);
    }
  }

  @Override
  public DeviceTensor zeros(int dimension) {
    return cached(
            new Zeros(dimension),
            "zeros",
            false,
            graph ->
                graph.output(graph.tf().fill(graph.tf().array(dimension), graph.tf().constant(0f))))
        .call(List.of())
        .getFirst();
  }

  @Override
  public DeviceTensor upload(float[] values) {
    return context.upload(data -> data.put(values), values.length);
  }

  /**
   * Uploads vectors in one copy, and returns them.
   *
   * @param writer fills the vector of an index
   */
  public List<DeviceTensor> upload(int count, int length, ObjIntConsumer<FloatBuffer> writer) {
    Consumer<FloatPointer> all =
        data -> {
          for (int k = 0; k < count; k++) {
            writer.accept(
                data.position((long) k * length).limit((k + 1L) * length).asBuffer().slice(), k);
          }
        };
    try (DeviceTensor matrix = context.upload(all, count, length)) {
      return cached(
              new Split(count),
              "a split",
              false,
              graph ->
                  graph
                      .tf()
                      .unstack(
                          graph.input(TFloat32.class, Shape.of(count, Shape.UNKNOWN_SIZE)),
                          (long) count)
                      .forEach(graph::output))
          .call(List.of(matrix));
    }
  }

  @Override
  public void download(DeviceTensor vector, float[] values) {
    context.download(vector, values);
  }

  /** Downloads vectors of one length in one copy. */
  public float[][] download(List<DeviceTensor> vectors) {
    int count = vectors.size();
    return rowsOf(
        count,
        cached(
                new Join(count),
                "a join",
                false,
                graph -> graph.output(graph.tf().stack(graph.vectors(count))))
            .call(vectors)
            .getFirst());
  }

  /** Downloads a matrix, and closes it. */
  private float[][] rowsOf(int count, DeviceTensor matrix) {
    try (matrix) {
      float[] flat = new float[context.size(matrix)];
      context.download(matrix, flat);
      int length = flat.length / count;
      float[][] rows = new float[count][];
      Arrays.setAll(rows, k -> Arrays.copyOfRange(flat, k * length, (k + 1) * length));
      return rows;
    }
  }

  @Override
  public void free(DeviceTensor vector) {
    vector.close();
  }

  @Override
  public float[][] gather(List<DeviceTensor> vectors, int[] columns) {
    int count = vectors.size();
    DeviceFunction function =
        cached(
            new Gather(count),
            "a choice of columns",
            false,
            graph -> {
              Ops tf = graph.tf();
              List<Operand<TFloat32>> rows = graph.vectors(count);
              // TensorFlow would keep 32-bit integers on the host
              Operand<TInt64> places =
                  tf.dtypes.cast(
                      graph.input(TFloat64.class, Shape.of(Shape.UNKNOWN_SIZE)), TInt64.class);
              graph.output(
                  tf.stack(
                      rows.stream()
                          .<Operand<TFloat32>>map(row -> tf.gather(row, places, tf.constant(0)))
                          .toList()));
            });
    try (DeviceTensor places = context.upload(Arrays.stream(columns).asDoubleStream().toArray())) {
      return rowsOf(count, function.call(with(vectors, places)).getFirst());
    }
  }

  @Override
  public double[][] products(List<DeviceTensor> vectors, Optional<DeviceTensor> centre) {
    return products.of(vectors, centre, context.size(vectors.getFirst()));
  }

  @Override
  public List<DeviceTensor> evaluate(Formula formula, double[] values, List<DeviceTensor> vectors) {
    return call(formula, formula, FormulaGraph::outputVectors, values, vectors);
  }

  @Override
  public double[] totals(Formula formula, double[] values, List<DeviceTensor> vectors) {
    try (DeviceTensor sums =
        call(new Totals(formula), formula, FormulaGraph::outputTotals, values, vectors)
            .getFirst()) {
      double[] totals = new double[formula.results().size()];
      context.download(sums, totals);
      return totals;
    }
  }

  private List<DeviceTensor> call(
      Object key,
      Formula formula,
      Consumer<FormulaGraph> outputs,
      double[] values,
      List<DeviceTensor> vectors) {
    boolean compile = formula.instructions().size() <= COMPILED_INSTRUCTIONS;
    DeviceFunction function =
        cached(
            key, "a formula", compile, graph -> outputs.accept(new FormulaGraph(formula, graph)));
    List<DeviceTensor> rows = vectors.subList(0, formula.rows());
    if (formula.numbers() == 0) {
      return function.call(rows);
    }
    try (DeviceTensor uploaded = numbers(Arrays.copyOf(values, formula.numbers()))) {
      return function.call(with(rows, uploaded));
    }
  }

  private static List<DeviceTensor> with(List<DeviceTensor> first, DeviceTensor last) {
    return ImmutableList.<DeviceTensor>builder().addAll(first).add(last).build();
  }

  /** Returns how many of the cached functions XLA compiles. */
  long compiledFunctions() {
    return functions.values().stream().filter(DeviceFunction::isCompiled).count();
  }

  @Override
  public void close() {
    synchronized (numbers) {
      numbers.values().forEach(DeviceTensor::close);
      numbers.clear();
    }
    context.close();
  }
}
