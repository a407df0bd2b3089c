package dev.garrison.experiments.device;

import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.Instruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TFloat64;
import org.tensorflow.types.family.TNumber;

/**
 * A {@link Formula} as a function. Its inputs are the rows, and then the numbers if it has any. Not
 * thread-safe.
 */
final class FormulaGraph {
  private final Formula formula;
  private final FunctionGraph graph;
  private final List<Operand<TFloat32>> rows;
  private final List<Operand<TFloat64>> numbers;
  private final List<Operand<?>> values = new ArrayList<>();

  /** Adds an operation behind the last one on vectors, or all temporaries could exist at once. */
  private Ops next;

  FormulaGraph(Formula formula, FunctionGraph graph) {
    this.formula = formula;
    this.graph = graph;
    next = graph.tf();
    rows = graph.vectors(formula.rows());
    numbers = formula.numbers() == 0 ? List.of() : graph.numbers(formula.numbers());
  }

  /** Makes each result an output, as a vector of floats. */
  void outputVectors() {
    results(result -> as(next, result, TFloat32.class)).forEach(graph::output);
  }

  /** Makes the results' sums the output, as one vector of doubles. */
  void outputTotals() {
    Ops tf = graph.tf();
    graph.output(
        tf.stack(
            results(result -> tf.reduceSum(as(next, result, TFloat64.class), tf.constant(0)))));
  }

  private <T extends TNumber> List<Operand<T>> results(Function<Operand<?>, Operand<T>> finish) {
    Map<Integer, Operand<T>> finished = new HashMap<>();
    for (Instruction instruction : formula.instructions()) {
      int place = values.size();
      values.add(translate(instruction.isScalar() ? graph.tf() : next, instruction));
      if (!instruction.isScalar()) {
        continueAfter(values.getLast());
      }
      if (formula.results().contains(place)) {
        finished.put(place, finish.apply(values.getLast()));
        continueAfter(finished.get(place));
      }
    }
    return formula.results().stream().map(finished::get).toList();
  }

  private void continueAfter(Operand<?> value) {
    if (!rows.contains(value)) {
      next = graph.tf().withControlDependencies(value);
    }
  }

  private static <T extends TNumber> Operand<T> as(Ops tf, Operand<?> value, Class<T> type) {
    return value.type() == type ? value.asOutput().expect(type) : tf.dtypes.cast(value, type);
  }

  private Operand<?> translate(Ops tf, Instruction instruction) {
    Operand<TNumber> a = operand(instruction, 0);
    Operand<TNumber> b = operand(instruction, 1);
    boolean isFloat = instruction.type() == Instruction.Type.FLOAT;
    return switch (instruction.operation()) {
      case ROW -> rows.get(instruction.index());
      case NUMBER -> numbers.get(instruction.index());
      case CONSTANT -> tf.constant(instruction.value());
      case CONVERT -> isFloat ? as(tf, a, TFloat32.class) : as(tf, a, TFloat64.class);
      case ADD -> tf.math.add(a, b);
      case SUBTRACT -> tf.math.sub(a, b);
      case MULTIPLY -> tf.math.mul(a, b);
      case DIVIDE -> tf.math.realDiv(a, b);
      case MIN -> tf.math.minimum(a, b);
      case MAX -> tf.math.maximum(a, b);
      case ABS -> tf.math.abs(a);
      case SQRT -> tf.math.sqrt(a);
      case LESS -> tf.math.less(a, b);
      case CHOOSE -> tf.select(a.asOutput().expect(TBool.class), b, operand(instruction, 2));
    };
  }

  /** Returns null if the instruction has fewer operands. */
  @SuppressWarnings("unchecked") // A formula's types are checked as it is built
  private Operand<TNumber> operand(Instruction instruction, int index) {
    return index < instruction.operands().size()
        ? (Operand<TNumber>) values.get(instruction.operands().get(index))
        : null;
  }
}
