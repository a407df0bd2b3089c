package dev.garrison.aggregators.space;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.graph.Traverser;
import dev.garrison.aggregators.kernels.Spares;
import dev.garrison.aggregators.space.Instruction.Operation;
import dev.garrison.core.marks.Internal;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Arithmetic that is the same at every coordinate, in a form that every {@link RowSpace} can run in
 * one pass. A device compiles it at its first use, so build it once. Immutable.
 */
public final class Formula {
  /** A formula as a loop over arrays, for the heap. Thread-safe. */
  @Internal
  public interface Loop {
    /** Writes the columns [from, to) of each result. */
    void run(double[] numbers, float[][] rows, float[][] out, int from, int to);
  }

  private final ImmutableList<Instruction> instructions;
  private final List<Integer> results;
  private final Optional<Loop> loop;
  private final int hash;
  private final int rows;
  private final int numbers;
  final Spares<Interpreter> interpreters = new Spares<>(() -> new Interpreter(this));

  private Formula(
      ImmutableList<Instruction> instructions, List<Integer> results, Optional<Loop> loop) {
    this.instructions = instructions;
    this.results = results;
    this.loop = loop;
    hash = Objects.hash(instructions, results);
    rows = count(Operation.ROW);
    numbers = count(Operation.NUMBER);
  }

  /** Returns the formula with these results, each of which depends on a row. */
  public static Formula of(Term... results) {
    return of(List.of(results));
  }

  /** As {@link #of(Term...)}. */
  public static Formula of(List<Term> results) {
    checkArgument(!results.isEmpty(), "results: expected at least one");
    for (Term result : results) {
      var _ = result.numeric();
      checkArgument(!result.isScalar, "results: expected terms that depend on a row");
    }
    IdentityHashMap<Term, Integer> places = new IdentityHashMap<>();
    Map<Instruction, Integer> distinct = new HashMap<>();
    ImmutableList.Builder<Instruction> instructions = ImmutableList.builder();
    for (Term term :
        Traverser.<Term>forGraph(parent -> parent.operands).depthFirstPostOrder(results)) {
      List<Integer> operands = term.operands.stream().map(places::get).toList();
      Instruction instruction =
          new Instruction(term.operation, term.type, operands, term.value, term.isScalar);
      if (distinct.putIfAbsent(instruction, distinct.size()) == null) {
        instructions.add(instruction);
      }
      places.put(term, distinct.get(instruction));
    }
    return new Formula(
        instructions.build(), results.stream().map(places::get).toList(), Optional.empty());
  }

  /** Returns the same formula with a faster way for the heap, which agrees within rounding. */
  @Internal
  public Formula withLoop(Loop faster) {
    return new Formula(instructions, results, Optional.of(faster));
  }

  /** Computes the columns [from, to) on the heap, in this thread. */
  @Internal
  public void run(double[] values, float[][] in, float[][] out, int from, int to) {
    if (loop.isPresent()) {
      loop.get().run(values, in, out, from, to);
    } else {
      var _ = interpreters.lend(interpreter -> interpreter.write(values, in, out, from, to));
    }
  }

  /** Returns the instructions, each after its operands. */
  @Internal
  public List<Instruction> instructions() {
    return instructions;
  }

  /** Returns the places of the results among the instructions. */
  @Internal
  public List<Integer> results() {
    return results;
  }

  /** Returns how many rows it reads. */
  @Internal
  public int rows() {
    return rows;
  }

  /** Returns how many numbers it reads. */
  @Internal
  public int numbers() {
    return numbers;
  }

  private int count(Operation operation) {
    return instructions.stream()
        .filter(instruction -> instruction.operation() == operation)
        .mapToInt(instruction -> instruction.index() + 1)
        .max()
        .orElse(0);
  }

  /** Refuses a call whose arguments do not fit. */
  void check(double[] values, Row[] in) {
    checkArgument(
        values.length >= numbers,
        "the formula reads %s numbers, but the call gives %s",
        numbers,
        values.length);
    checkArgument(
        in.length >= rows, "the formula reads %s rows, but the call gives %s", rows, in.length);
    Lengths.check(in);
  }

  void check(double[] values, Row[] in, Row[] out) {
    check(values, in);
    checkArgument(
        out.length == results.size(),
        "the formula has %s results, but the call gives %s rows for them",
        results.size(),
        out.length);
    Lengths.check(in, out);
  }

  @Override
  public boolean equals(Object other) {
    return other == this
        || (other instanceof Formula formula
            && results.equals(formula.results)
            && instructions.equals(formula.instructions));
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
