package dev.garrison.experiments.tuning;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Tensor;

/**
 * The costly values of a {@link TunedGraph} that depend on the parameters alone: {@link Winograd}'s
 * transformed filters, and the long weights that TensorFlow copies in order to align them.
 */
public final class WeightForms {
  /** Floats in all. Fewer do not repay a further call of the session. */
  private static final long MINIMUM_SIZE = 1 << 18;

  /** Floats in all, which stay in memory. */
  private static final long MAXIMUM_SIZE = 24 << 20;

  /** A shorter weight is copied about as fast as it is fed. */
  private static final long LONG_WEIGHT = 1 << 14;

  /** A slice shares its vector's memory if it begins and ends at multiples of so many floats. */
  private static final int ALIGNMENT = 16;

  private final String parameters;
  private final List<Operand<?>> sources = new ArrayList<>();
  private final List<Operand<?>> uses = new ArrayList<>();
  private final Set<String> slices = new HashSet<>();
  private long size;

  private WeightForms(String parameters) {
    this.parameters = parameters;
  }

  /**
   * Finds them; empty if there are too few, or if feeding them could change a bit.
   *
   * @param parameters the name of the flat vector's placeholder
   */
  public static Optional<WeightForms> in(Graph graph, String parameters) {
    if (TunedGraph.dependsOnOrder(graph)) {
      return Optional.empty();
    }
    List<GraphOperation> all = ImmutableList.copyOf(graph.operations());
    WeightForms forms = new WeightForms(parameters);
    for (GraphOperation op : all) {
      Winograd.earlyFilter(graph, op).ifPresent(early -> forms.addFilter(early, op));
    }
    for (GraphOperation op : all) {
      if (forms.isWeight(op) && !forms.slices.contains(op.name()) && isLongCopy(op)) {
        forms.add(op, op, op);
      }
    }
    return forms.size < MINIMUM_SIZE ? Optional.empty() : Optional.of(forms);
  }

  /** The values to fetch, for which only the parameters must be fed. */
  public ImmutableList<Operand<?>> sources() {
    return ImmutableList.copyOf(sources);
  }

  /** For each of the {@link #sources}, where a gradient takes its value. */
  public ImmutableList<Operand<?>> uses() {
    return ImmutableList.copyOf(uses);
  }

  private void addFilter(GraphOperation source, GraphOperation use) {
    GraphOperation weight = input(source, 1);
    while (hasConstantArguments(weight, "Reshape")) {
      weight = input(weight, 0);
    }
    if (isWeight(weight)) {
      add(weight, source, use);
    }
  }

  private void add(GraphOperation weight, GraphOperation source, GraphOperation use) {
    // TensorFlow merges the equal sources of the forward and the backward pass
    long more = slices.contains(weight.name()) ? 0 : source.output(0).shape().size();
    if (size + more <= MAXIMUM_SIZE) {
      size += more;
      slices.add(weight.name());
      sources.add(source.output(0));
      uses.add(use.output(0));
    }
  }

  private boolean isWeight(GraphOperation op) {
    return hasConstantArguments(op, "Slice") && input(op, 0).name().equals(parameters);
  }

  /** Holding a slice that is no copy would keep the optimizer from updating in place. */
  private static boolean isLongCopy(GraphOperation slice) {
    long length = slice.output(0).shape().size();
    if (length < LONG_WEIGHT || length == slice.input(0).shape().size()) {
      return false;
    }
    try (Tensor begin = input(slice, 1).attributes().getAttrTensor("value")) {
      return length % ALIGNMENT != 0
          || begin.asRawTensor().data().asInts().getInt(0) % ALIGNMENT != 0;
    }
  }

  private static boolean hasConstantArguments(GraphOperation op, String type) {
    return op.type().equals(type)
        && op.numControlInputs() == 0
        && op.inputs().stream().skip(1).allMatch(input -> input.op().type().equals("Const"));
  }

  private static GraphOperation input(GraphOperation op, int index) {
    return (GraphOperation) op.input(index).op();
  }
}
