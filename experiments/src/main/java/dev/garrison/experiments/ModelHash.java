package dev.garrison.experiments;

import com.google.common.base.Splitter;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Longs;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.NodeDef;
import org.tensorflow.types.TFloat32;

/**
 * Hashes what a model computes, which also depends on its constructor's arguments and on anything
 * that it reads.
 */
final class ModelHash {
  private ModelHash() {}

  /** Hashes the operations behind the outputs and the loss, without their names or order. */
  static String ofGraph(Model model, DataShape data) {
    try (Graph graph = Graphs.empty()) {
      List<Operand<?>> results = build(Ops.create(graph), model, data);
      Map<String, String> hashes = new HashMap<>();
      // A graph lists each operation after its inputs.
      graph
          .toGraphDef()
          .getNodeList()
          .forEach(node -> hashes.put(node.getName(), hash(node, hashes)));
      Hasher hasher = Hashing.murmur3_128().newHasher().putDouble(model.stateDecay());
      results.forEach(result ->
          hasher
              .putUnencodedChars(hashes.get(result.op().name()))
              .putInt(result.asOutput().index()));
      return hasher.hash().toString();
    }
  }

  /** Hashes the initial weights of one fixed seed. */
  static String ofInitializers(Model model, DataShape data) {
    return Integer.toHexString(
        Arrays.hashCode(Initializers.parameters(model.weights(data), new Seed(0))));
  }

  private static String hash(NodeDef node, Map<String, String> earlier) {
    Hasher hasher = Hashing.murmur3_128().newHasher().putUnencodedChars(node.getOp());
    if (node.getOp().equals("Placeholder")) {
      hasher.putUnencodedChars(node.getName());
    }
    for (int i = 0; i < node.getInputCount(); i++) {
      List<String> nameAndOutput = Splitter.on(':').splitToList(node.getInput(i) + ":0");
      hasher.putUnencodedChars(
          earlier.getOrDefault(nameAndOutput.get(0), "") + nameAndOutput.get(1));
    }
    new TreeMap<>(node.getAttrMap())
        .forEach((name, value) -> hasher.putUnencodedChars(name).putBytes(value.toByteArray()));
    return hasher.hash().toString();
  }

  /** Builds both passes. Derived gradients follow from them, and would take most of the time. */
  private static List<Operand<?>> build(Ops tf, Model model, DataShape data) {
    Operand<TFloat32> inputs = ModelGraph.placeholder(tf, "inputs", ModelGraph.inputShape(data));
    Operand<TFloat32> targets = ModelGraph.placeholder(tf, "targets", Shape.of(Shape.UNKNOWN_SIZE));
    List<Operand<TFloat32>> weights = placeholders(tf, "weight", model.weights(data));
    Pass evaluation = Pass.evaluation(tf, weights, placeholders(tf, "state", model.state(data)));
    Pass training = Pass.training(tf, weights, ModelGraph.seed(tf));
    List<Operand<?>> results = new ArrayList<>(weights);
    if (model instanceof ModelWithGradient own) {
      results.add(own.sums(evaluation, data, inputs, targets).loss());
      results.add(own.slope(training, data, inputs, targets).gradient());
    } else {
      results.add(model.outputs(evaluation, data, inputs));
      results.add(
          ModelGraph.targetLosses(
              tf, data, model.outputs(training, data, inputs), targets, model.objective(data)));
    }
    results.addAll(training.penalties());
    results.addAll(training.statistics());
    training
        .auxiliaries()
        .forEach(head -> results.add(tf.math.mul(head.outputs(), tf.constant(head.share()))));
    return results;
  }

  private static List<Operand<TFloat32>> placeholders(Ops tf, String prefix, List<Weight> weights) {
    return IntStream.range(0, weights.size())
        .<Operand<TFloat32>>mapToObj(i ->
            ModelGraph.placeholder(tf, prefix + i, Shape.of(Longs.toArray(weights.get(i).shape()))))
        .toList();
  }
}
