package dev.garrison.experiments.device;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.train.BatchMatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TFloat64;

/**
 * The inner products of all pairs of vectors, in double. Thread-safe.
 *
 * <p>The vectors are taken in slabs of columns, which bounds the memory of their doubles. A slab is
 * cut into blocks that are multiplied side by side, since a single product with so small a result
 * would leave most of a GPU idle.
 */
final class Products {
  /** The values of all vectors in one slab: 256 MB of doubles. */
  static final int SLAB_VALUES = 1 << 25;

  private static final int BLOCK_COLUMNS = 1024;

  /** Compiling for each number of vectors pays only for slabs of at least this many values. */
  private static final int COMPILED_VALUES = 1 << 22;

  private record Cut(int count, int from, int length) {}

  private record Slab(int count, int length, boolean isCentred) {}

  private final TensorFlowDevice device;
  private final int slabValues;

  Products(TensorFlowDevice device, int slabValues) {
    this.device = device;
    this.slabValues = slabValues;
  }

  double[][] of(List<DeviceTensor> vectors, Optional<DeviceTensor> centre, int dimension) {
    int n = vectors.size();
    List<DeviceTensor> all = Stream.concat(vectors.stream(), centre.stream()).toList();
    int width = Math.max(1, slabValues / n / BLOCK_COLUMNS) * BLOCK_COLUMNS;
    double[][] products = new double[n][n];
    double[] flat = new double[n * n];
    for (long from = 0; from < dimension; from += width) {
      Slab slab = new Slab(n, (int) Math.min(width, dimension - from), centre.isPresent());
      if (slab.length == dimension) {
        multiply(slab, all, flat);
      } else {
        List<DeviceTensor> parts = cut(new Cut(all.size(), (int) from, slab.length), all);
        try {
          multiply(slab, parts, flat);
        } finally {
          parts.forEach(DeviceTensor::close);
        }
      }
      for (int i = 0; i < n; i++) {
        for (int j = 0; j <= i; j++) {
          products[i][j] += flat[i * n + j];
          products[j][i] = products[i][j];
        }
      }
    }
    return products;
  }

  /** Outside XLA, these slices share the vectors' memory, and all full slabs are compiled once. */
  private List<DeviceTensor> cut(Cut cut, List<DeviceTensor> vectors) {
    return device
        .cached(
            cut,
            "a slab of rows",
            false,
            graph -> {
              Ops tf = graph.tf();
              for (Operand<TFloat32> vector : graph.vectors(cut.count)) {
                graph.output(tf.slice(vector, tf.array(cut.from), tf.array(cut.length)));
              }
            })
        .call(vectors);
  }

  private void multiply(Slab slab, List<DeviceTensor> parts, double[] out) {
    boolean compile = (long) slab.count * slab.length >= Math.min(COMPILED_VALUES, slabValues / 8);
    DeviceFunction function =
        device.cached(slab, "the rows' products", compile, graph -> define(slab, graph));
    try (DeviceTensor products = function.call(parts).getFirst()) {
      device.context.download(products, out);
    }
  }

  private static void define(Slab slab, FunctionGraph graph) {
    Ops tf = graph.tf();
    List<Operand<TFloat32>> rows =
        graph.vectors(slab.count).stream().map(vector -> blocks(tf, slab, vector)).toList();
    Operand<TFloat32> joined = slab.count == 1 ? rows.getFirst() : tf.concat(rows, tf.constant(1));
    Operand<TFloat64> wide = tf.dtypes.cast(joined, TFloat64.class);
    if (slab.isCentred) {
      Operand<TFloat32> centre = blocks(tf, slab, graph.vectors(1).getFirst());
      wide = tf.math.sub(wide, tf.dtypes.cast(centre, TFloat64.class));
    }
    Operand<TFloat64> each =
        tf.train.batchMatMul(wide, wide, TFloat64.class, BatchMatMul.adjY(true));
    graph.output(tf.reduceSum(each, tf.constant(0)));
  }

  /** Returns the shape [blocks, 1, columns], filled up with zeros. */
  private static Operand<TFloat32> blocks(Ops tf, Slab slab, Operand<TFloat32> vector) {
    int columns = Math.min(BLOCK_COLUMNS, slab.length);
    int missing = Math.floorMod(-slab.length, columns);
    Operand<TFloat32> whole =
        missing == 0
            ? vector
            : tf.pad(vector, tf.constant(new int[][] {{0, missing}}), tf.constant(0f));
    return tf.reshape(whole, tf.array(-1, 1, columns));
  }
}
