package dev.garrison.experiments.gradients;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.exceptions.TFInvalidArgumentException;
import org.tensorflow.exceptions.TensorFlowException;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;
import org.tensorflow.types.family.TNumber;

/**
 * Adds the gradients of a loss to its graph, with the corrections of {@link GradientRules}.
 *
 * <p>A graph that needs no correction is left to TensorFlow as a whole. Any other is cut into
 * stages: an operation's stage is the greatest number of corrected operations on a path from it to
 * the loss, counting itself. TensorFlow differentiates within each stage, and the rules lead from
 * one to the next. Not thread-safe.
 */
public final class Backpropagation {

  private static final Pattern NO_GRADIENT = Pattern.compile("No gradient defined for op: (\\w+)");

  private final Ops tf;

  /** The operations between the variables and the loss, each before its inputs. */
  private final Map<GraphOperation, Integer> stages = new LinkedHashMap<>();

  private final Map<GraphOperation, GradientRules.Rule> rules = new HashMap<>();
  private final Set<GraphOperation> variables;

  /** The sum of the gradients that have reached each tensor from earlier stages. */
  private final Map<Output<?>, Output<TNumber>> gradients = new HashMap<>();

  private Backpropagation(Ops tf, Operand<TFloat32> loss, List<Operand<TFloat32>> by) {
    this.tf = tf;
    variables = ImmutableSet.copyOf(Lists.transform(by, Edges::producer));
    Set<GraphOperation> dependent = new LinkedHashSet<>();
    for (GraphOperation op : Edges.ancestors(List.of(loss))) {
      if (variables.contains(op) || Edges.producers(op).stream().anyMatch(dependent::contains)) {
        dependent.add(op);
        GradientRules.of(op).ifPresent(rule -> rules.put(op, rule));
      }
    }
    Map<GraphOperation, Integer> ofConsumers = new HashMap<>();
    for (GraphOperation op : ImmutableList.copyOf(dependent).reverse()) {
      int stage = ofConsumers.getOrDefault(op, 0) + (rules.containsKey(op) ? 1 : 0);
      stages.put(op, stage);
      Edges.producers(op).forEach(input -> ofConsumers.merge(input, stage, Math::max));
    }
  }

  /**
   * Returns the gradient by each variable; empty if the loss does not use it, or only behind a
   * stopped gradient.
   *
   * @param loss a scalar
   * @param variables outputs of different operations, none of which depends on another
   * @throws UserException naming an operation that has no gradient
   */
  public static List<Optional<Output<?>>> of(
      Ops tf, Operand<TFloat32> loss, List<Operand<TFloat32>> variables) {
    Backpropagation pass = new Backpropagation(tf, loss, variables);
    try {
      // A loop cannot be cut into stages
      if (pass.rules.isEmpty()
          || pass.stages.keySet().stream().anyMatch(op -> op.type().equals("Exit"))) {
        pass.differentiateWhole(loss, variables);
      } else {
        pass.differentiateInStages(loss);
      }
    } catch (TensorFlowException | TFInvalidArgumentException e) {
      throw explain(e);
    }
    return variables.stream()
        .map(variable -> Optional.<Output<?>>ofNullable(pass.gradients.get(variable.asOutput())))
        .toList();
  }

  private void differentiateWhole(Operand<TFloat32> loss, List<Operand<TFloat32>> by) {
    List<Operand<TFloat32>> used =
        by.stream().filter(variable -> stages.containsKey(Edges.producer(variable))).toList();
    addAll(used, tf.gradients(loss, used).dy());
  }

  private void differentiateInStages(Operand<TFloat32> loss) {
    addAll(List.of(loss), List.of(tf.constant(1f)));
    for (List<GraphOperation> stage :
        stages.keySet().stream()
            .collect(Collectors.groupingBy(stages::get, TreeMap::new, Collectors.toList()))
            .values()) {
      stage.stream().filter(rules::containsKey).forEach(this::applyRule);
      differentiate(
          stage.stream().filter(op -> !rules.containsKey(op) && !variables.contains(op)).toList());
    }
  }

  private void applyRule(GraphOperation op) {
    if (op.numOutputs() > 1 && gradients.containsKey(op.output(1))) {
      throw new UserException(
          "only the first output of %s has a gradient; put tf.stopGradient around the second"
              .formatted(op.type()));
    }
    Output<TNumber> gradient = gradients.get(op.output(0));
    if (gradient != null) {
      addAll(op.inputs(), rules.get(op).apply(tf, op, gradient));
    }
  }

  /** Lets TensorFlow carry the gradients through the uncorrected operations of one stage. */
  private void differentiate(List<GraphOperation> stage) {
    Set<GraphOperation> members = new HashSet<>(stage);
    Set<GraphOperation> reached = new HashSet<>();
    List<Output<?>> exits = new ArrayList<>();
    Map<Output<?>, Output<?>> entries = new LinkedHashMap<>();
    for (GraphOperation op : stage) {
      for (int k = 0; k < op.numOutputs(); k++) {
        if (gradients.containsKey(op.output(k))) {
          exits.add(op.output(k));
          reached.add(op);
        }
      }
      for (int k = 0; reached.contains(op) && k < op.numInputs(); k++) {
        Output<?> input = op.input(k);
        GraphOperation producer = Edges.producer(input);
        if (members.contains(producer)) {
          reached.add(producer);
        } else if (stages.containsKey(producer) && TFloating.class.isAssignableFrom(input.type())) {
          // One entry may depend on another. With copies, TensorFlow sees no path between them.
          Edges.replaceInput(op, k, entries.computeIfAbsent(input, this::copy));
        }
      }
    }
    if (!entries.isEmpty()) {
      Output<?>[] byEntries =
          stage
              .get(0)
              .env()
              .addGradients(
                  null,
                  exits.stream().map(this::copy).toArray(Output<?>[]::new),
                  entries.values().toArray(Output<?>[]::new),
                  exits.stream().map(gradients::get).toArray(Output<?>[]::new));
      addAll(List.copyOf(entries.keySet()), List.of(byEntries));
    }
  }

  private Output<?> copy(Output<?> value) {
    return tf.identity(value).asOutput();
  }

  private void addAll(List<? extends Operand<?>> tensors, List<? extends Operand<?>> terms) {
    for (int k = 0; k < terms.size(); k++) {
      Output<?> term = terms.get(k).asOutput();
      // TensorFlow answers a stopped gradient with an output of no operation
      if (Edges.producer(term).getUnsafeNativeHandle() != null) {
        gradients.merge(
            tensors.get(k).asOutput(),
            term.op().output(term.index()),
            (sum, next) -> tf.math.add(sum, next).asOutput());
      }
    }
  }

  /** Turns TensorFlow's failure to differentiate a graph into one line with a remedy. */
  private static UserException explain(RuntimeException failure) {
    String reason = Reason.of(failure).lines().findFirst().orElse("");
    Matcher operation = NO_GRADIENT.matcher(reason);
    return new UserException(
        operation.find()
            ? "TensorFlow Java has no gradient of %s; %s"
                .formatted(operation.group(1), remedy(operation.group(1)))
            : "TensorFlow cannot differentiate it (%s); write that part with simpler operations"
                .formatted(reason),
        failure);
  }

  private static String remedy(String type) {
    return switch (type) {
      case "OnesLike" -> "write tf.stopGradient(tf.onesLike(x))";
      case "EnsureShape" -> "use tf.reshape";
      case "Xlogy" -> "write tf.math.mul(x, tf.math.log(y))";
      case "EuclideanNorm" -> "take the square root of the sum of the squares";
      case "SegmentMean" -> "divide tf.math.unsortedSegmentSum by the segments' sizes";
      case "TopKV2" ->
          "take its indices from tf.stopGradient(x), and select the values with tf.oneHot or tf.gather";
      case "If", "StatelessIf" -> "compute both branches, and choose with tf.select";
      case "BlockLSTM", "BlockLSTMV2" -> "unroll the cell with matMul, sigmoid and tanh";
      case "Conv3D" -> "add up a tf.nn.conv2d for each slice of the kernel";
      default ->
          "write it with simpler operations, put tf.stopGradient around it if it needs no gradient, or export the model from Keras";
    };
  }
}
