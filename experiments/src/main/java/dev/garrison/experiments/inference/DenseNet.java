package dev.garrison.experiments.inference;

import com.google.common.collect.Maps;
import com.google.common.primitives.Floats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.tensorflow.proto.NodeDef;

/**
 * Computes a graph of fully connected layers in the JVM. For a single row, that is far quicker than
 * a call of TensorFlow, and it needs no native library. Immutable.
 */
public final class DenseNet {
  private final List<UnaryOperator<float[]>> layers;

  private DenseNet(List<UnaryOperator<float[]>> layers) {
    this.layers = layers;
  }

  /**
   * Returns the net of a graph, or empty if the graph has any other operation.
   *
   * @param values of all variables, one after the other
   */
  public static Optional<DenseNet> of(InferenceGraph graph, float[] values) {
    Map<String, NodeDef> nodes = Maps.uniqueIndex(graph.graph().getNodeList(), NodeDef::getName);
    Map<String, float[]> weights = new HashMap<>();
    int from = 0;
    for (InferenceGraph.Variable variable : graph.variables()) {
      weights.put(variable.name(), Arrays.copyOfRange(values, from, from + variable.size()));
      from += variable.size();
    }
    List<UnaryOperator<float[]>> layers = new ArrayList<>();
    String name = nodeOf(graph.output().getName());
    while (!name.equals(nodeOf(graph.input().getName()))) {
      NodeDef node = nodes.get(name);
      if (node == null || node.getInputCount() == 0 || layers.size() > nodes.size()) {
        return Optional.empty();
      }
      Optional<UnaryOperator<float[]>> layer =
          layer(
              node,
              Optional.ofNullable(weights.get(nodeOf(node.getInput(node.getInputCount() - 1)))));
      if (layer.isEmpty()) {
        return Optional.empty();
      }
      layers.add(0, layer.get());
      name = nodeOf(node.getInput(0));
    }
    return Optional.of(new DenseNet(layers));
  }

  private static String nodeOf(String tensor) {
    return tensor.replaceFirst(":0$", "");
  }

  private static Optional<UnaryOperator<float[]>> layer(NodeDef node, Optional<float[]> weight) {
    return switch (node.getOp()) {
      case "MatMul" ->
          weight
              .filter(kernel -> !isSet(node, "transpose_a"))
              .map(kernel -> product(kernel, isSet(node, "transpose_b")));
      case "BiasAdd" -> weight.map(bias -> row -> plus(row, bias));
      case "Relu" -> Optional.of(DenseNet::rectified);
      case "Softmax" -> Optional.of(DenseNet::softmax);

      default -> Optional.empty();
    };
  }

  private static boolean isSet(NodeDef node, String attribute) {
    return node.containsAttr(attribute) && node.getAttrOrThrow(attribute).getB();
  }

  /**
   * Returns the probabilities or the scaled value of one encoded example, which stays unchanged.
   */
  public float[] apply(float[] inputs) {
    float[] row = inputs;
    for (UnaryOperator<float[]> layer : layers) {
      row = layer.apply(row);
    }
    return row;
  }

  private static UnaryOperator<float[]> product(float[] kernel, boolean transposed) {
    return row -> {
      float[] sums = new float[kernel.length / row.length];
      int stride = transposed ? row.length : 1;
      for (int k = 0; k < row.length; k++) {
        if (row[k] != 0) {
          int first = transposed ? k : k * sums.length;
          for (int unit = 0; unit < sums.length; unit++) {
            sums[unit] += row[k] * kernel[first + unit * stride];
          }
        }
      }
      return sums;
    };
  }

  private static float[] plus(float[] row, float[] bias) {
    float[] sums = new float[row.length];
    for (int k = 0; k < row.length; k++) {
      sums[k] = row[k] + bias[k];
    }
    return sums;
  }

  private static float[] rectified(float[] row) {
    float[] positive = new float[row.length];
    for (int k = 0; k < row.length; k++) {
      positive[k] = row[k] < 0 ? 0 : row[k];
    }
    return positive;
  }

  private static float[] softmax(float[] logits) {
    double max = Floats.max(logits);
    float[] shares = new float[logits.length];
    double sum = 0;
    for (int k = 0; k < logits.length; k++) {
      shares[k] = (float) StrictMath.exp(logits[k] - max);
      sum += shares[k];
    }
    for (int k = 0; k < logits.length; k++) {
      shares[k] = (float) (shares[k] / sum);
    }
    return shares;
  }
}
