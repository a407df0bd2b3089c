package dev.garrison.experiments.tuning;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.types.TFloat32;

/**
 * A convolution of stride 1, or one of its gradients, as matrix products of {@link ToomCook} tiles.
 * That takes as little as a quarter of the multiplications, and oneDNN has no such kernel for x86.
 * The gradients apply the transposed steps. One thread, while the graph is built.
 */
final class Winograd {
  /** With fewer tiles, the products wait for the transformed filter to come from memory. */
  private static final int MINIMUM_TILES = 64;

  /** Of the direct multiplications. Above it, the copies cost more than is saved. */
  private static final double MAXIMUM_SHARE = 0.75;

  /** Floats of a transformed tensor. Larger ones would cost memory, and fall out of the cache. */
  private static final long MAXIMUM_SIZE = 6 << 20;

  private static final String EARLY = "WinogradEarly";
  private static final String LATE = "WinogradLate";

  private final Ops tf;
  private final ToomCook matrices;
  private final Shape images;
  private final Shape filter;
  private final Shape outputs;
  private final int border;
  private final int points;
  private final int down;
  private final int across;
  private final int tiles;

  private Winograd(Ops tf, ToomCook matrices, Shape images, Shape filter, boolean padded) {
    this.tf = tf;
    this.matrices = matrices;
    this.images = images;
    this.filter = filter;
    border = padded ? matrices.filter() / 2 : 0;
    int lost = matrices.filter() - 1 - 2 * border;
    outputs = Shape.of(images.get(0), images.get(1) - lost, images.get(2) - lost, filter.get(3));
    points = matrices.side() * matrices.side();
    down = (int) (outputs.get(1) - 1) / matrices.outputs() + 1;
    across = (int) (outputs.get(2) - 1) / matrices.outputs() + 1;
    tiles = (int) images.get(0) * down * across;
  }

  /** What replaces an operation; empty if it is another kind, or nothing is gained. */
  static Optional<Operand<TFloat32>> of(
      Ops tf, NodeDef node, GraphOperation op, KeptTiles memory, boolean largeTiles) {
    return switch (node.getOp()) {
      case "Conv2D" ->
          plan(tf, node, op.input(0).shape(), op.input(1).shape(), largeTiles)
              .map(plan -> plan.forward(input(op, 0), input(op, 1)));
      case "Conv2DBackpropFilter" ->
          plan(tf, node, op.input(0).shape(), op.output(0).shape(), largeTiles)
              .map(plan -> plan.byFilter(input(op, 0), input(op, 2), memory));
      case "Conv2DBackpropInput" ->
          plan(tf, node, op.output(0).shape(), op.input(1).shape(), largeTiles)
              .map(plan -> plan.byImages(input(op, 1), input(op, 2)));
      default -> Optional.empty();
    };
  }

  private static Operand<TFloat32> input(GraphOperation op, int index) {
    return op.input(index).expect(TFloat32.class);
  }

  private static Optional<Winograd> plan(
      Ops tf, NodeDef node, Shape images, Shape filter, boolean largeTiles) {
    if (!OneDnnNodes.isUsual(node)
        || !OneDnnNodes.hasOnlyOnes(node, "strides")
        || images.hasUnknownDimension()
        || filter.hasUnknownDimension()
        || images.size() > MAXIMUM_SIZE
        || filter.get(0) != filter.get(1)
        || (filter.get(0) != 3 && filter.get(0) != 5)
        || filter.get(2) != images.get(3)) {
      return Optional.empty();
    }
    int side = (int) filter.get(0);
    boolean padded = node.getAttrOrThrow("padding").getS().toStringUtf8().equals("SAME");
    return Stream.of(side == 3 || largeTiles ? 4 : 2, 2)
        .distinct()
        .map(outputs -> new Winograd(tf, new ToomCook(outputs, side), images, filter, padded))
        .filter(Winograd::pays)
        .findFirst();
  }

  private boolean pays() {
    long in = filter.get(2);
    long out = filter.get(3);
    long perTile = in * points + in * out + out * matrices.outputs() * matrices.outputs();
    long direct = pixelCount(outputs) * filter.size();
    return tiles >= MINIMUM_TILES
        && points * Math.max(tiles * Math.max(in, out), in * out) <= MAXIMUM_SIZE
        && (double) points * (tiles * perTile + filter.size()) <= MAXIMUM_SHARE * direct;
  }

  private Operand<TFloat32> forward(Operand<TFloat32> x, Operand<TFloat32> weights) {
    Operand<TFloat32> products = times(ofImages(x), false, ofFilter(weights, x), false);
    int[] pixels = pixels(outputs, matrices.outputs(), 0);
    int[] places = new int[pixelCount(outputs)];
    for (int k = 0; k < pixels.length; k++) {
      if (pixels[k] >= 0) {
        places[pixels[k]] = k;
      }
    }
    Operand<TFloat32> rows = rows(back(matrices.ofOutputs(), products), outputs);
    return tf.reshape(tf.gather(rows, tf.constant(places), tf.constant(0)), tf.constant(outputs));
  }

  private Operand<TFloat32> byFilter(
      Operand<TFloat32> x, Operand<TFloat32> slopes, KeptTiles memory) {
    // TensorFlow finds that the forward pass has these tiles, and keeps them, unless they must wait
    boolean kept = memory.tryKeep(points * images.get(3) * tiles);
    Operand<TFloat32> again = kept ? x : tf.withControlDependencies(slopes).identity(x);
    Operand<TFloat32> products = times(ofImages(again), true, ofSlopes(slopes), false);
    return tf.reshape(back(matrices.ofFilter(), products), tf.constant(filter));
  }

  private Operand<TFloat32> byImages(Operand<TFloat32> weights, Operand<TFloat32> slopes) {
    Operand<TFloat32> products = times(ofSlopes(slopes), false, ofFilter(weights, slopes), true);
    // Tiles overlap, so their parts are summed; those outside the image are dropped
    return tf.reshape(
        tf.math.unsortedSegmentSum(
            rows(back(matrices.ofInputs(), products), images),
            tf.constant(pixels(images, matrices.side(), border)),
            tf.constant(pixelCount(images))),
        tf.constant(images));
  }

  private Operand<TFloat32> ofImages(Operand<TFloat32> x) {
    return transform(tf, matrices.ofInputs(), cut(x, images, matrices.side(), border), tiles);
  }

  private Operand<TFloat32> ofSlopes(Operand<TFloat32> slopes) {
    return transform(tf, matrices.ofOutputs(), cut(slopes, outputs, matrices.outputs(), 0), tiles);
  }

  /** Waits for its partner, or TensorFlow would transform all filters first and keep them. */
  private Operand<TFloat32> ofFilter(Operand<TFloat32> weights, Operand<TFloat32> partner) {
    Ops own = tf.withSubScope("filter");
    transform(own.withName(EARLY), matrices.ofFilter(), weights, (int) filter.get(2));
    Ops later = own.withControlDependencies(partner).withName(LATE);
    return transform(later, matrices.ofFilter(), weights, (int) filter.get(2));
  }

  /**
   * If an operation transforms a filter, its copy for {@link WeightForms}, which waits for nothing.
   */
  static Optional<GraphOperation> earlyFilter(Graph graph, GraphOperation op) {
    String name = op.name();
    return name.endsWith(LATE)
        ? Optional.ofNullable(graph.operation(name.replace(LATE, EARLY)))
        : Optional.empty();
  }

  /** Returns points × rows × channels. */
  private Operand<TFloat32> transform(
      Ops when, float[][] matrix, Operand<TFloat32> values, int rows) {
    return tf.reshape(
        when.linalg.matMul(tf.constant(matrix), tf.reshape(values, tf.array(matrix[0].length, -1))),
        tf.array(points, rows, -1));
  }

  private Operand<TFloat32> back(float[][] matrix, Operand<TFloat32> products) {
    return tf.linalg.matMul(
        tf.constant(matrix), tf.reshape(products, tf.array(points, -1)), MatMul.transposeA(true));
  }

  private Operand<TFloat32> times(
      Operand<TFloat32> a, boolean transposeA, Operand<TFloat32> b, boolean transposeB) {
    // tf.train.batchMatMul builds version 3, which oneDNN does not take
    return tf.scope()
        .opBuilder("BatchMatMulV2", "BatchMatMul")
        .addInput(a.asOutput())
        .addInput(b.asOutput())
        .setAttr("adj_x", transposeA)
        .setAttr("adj_y", transposeB)
        .build()
        .output(0);
  }

  /** The channels of the {@link #pixels}; zeros outside the image. */
  private Operand<TFloat32> cut(Operand<TFloat32> values, Shape shape, int side, int before) {
    int[] pixels = pixels(shape, side, before);
    Operand<TFloat32> rows = rows(values, shape);
    if (Arrays.stream(pixels).anyMatch(pixel -> pixel < 0)) {
      rows =
          tf.concat(List.of(rows, tf.constant(new float[1][(int) shape.get(3)])), tf.constant(0));
      Arrays.setAll(pixels, k -> pixels[k] < 0 ? pixelCount(shape) : pixels[k]);
    }
    return tf.gather(rows, tf.constant(pixels), tf.constant(0));
  }

  private Operand<TFloat32> rows(Operand<TFloat32> values, Shape shape) {
    return tf.reshape(values, tf.array(-1, shape.get(3)));
  }

  /** For each place in a tile, and then each tile: the pixel's number in the batch, or −1. */
  private int[] pixels(Shape shape, int side, int before) {
    int height = (int) shape.get(1);
    int width = (int) shape.get(2);
    int[] pixels = new int[side * side * tiles];
    for (int k = 0; k < pixels.length; k++) {
      int place = k / tiles;
      int tile = k % tiles;
      int y = tile / across % down * matrices.outputs() + place / side - before;
      int x = tile % across * matrices.outputs() + place % side - before;
      boolean inside = y >= 0 && y < height && x >= 0 && x < width;
      pixels[k] = inside ? (tile / across / down * height + y) * width + x : -1;
    }
    return pixels;
  }

  private static int pixelCount(Shape shape) {
    return (int) (shape.get(0) * shape.get(1) * shape.get(2));
  }
}
