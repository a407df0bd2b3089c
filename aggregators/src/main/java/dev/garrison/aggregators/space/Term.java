package dev.garrison.aggregators.space;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.space.Instruction.Operation;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A value at each coordinate, as a part of a {@link Formula}. Immutable.
 *
 * <p>Arithmetic on rows is in float, until {@link #wide} makes it double. Numbers and constants are
 * doubles, and are rounded to float where they meet a row's float.
 */
public final class Term {
  final Operation operation;
  final Instruction.Type type;
  final ImmutableList<Term> operands;
  final double value;

  /** Whether it is the same at every coordinate. */
  final boolean isScalar;

  private Term(Operation operation, Instruction.Type type, double value, Term... operands) {
    this.operation = operation;
    this.type = type;
    this.value = value;
    this.operands = ImmutableList.copyOf(operands);
    isScalar = operation != Operation.ROW && this.operands.stream().allMatch(term -> term.isScalar);
  }

  /** Returns the value of a call's row with this index. */
  public static Term row(int index) {
    checkArgument(index >= 0, "index: expected at least 0, got %s", index);
    return new Term(Operation.ROW, Instruction.Type.FLOAT, index);
  }

  /** Returns the values of a call's first rows. */
  public static List<Term> rows(int count) {
    return IntStream.range(0, count).mapToObj(Term::row).toList();
  }

  /** Returns a call's number with this index. Use it for whatever changes from call to call. */
  public static Term number(int index) {
    checkArgument(index >= 0, "index: expected at least 0, got %s", index);
    return new Term(Operation.NUMBER, Instruction.Type.DOUBLE, index);
  }

  /** Returns a value that is a part of the formula. A device compiles each formula anew. */
  public static Term constant(double value) {
    return new Term(Operation.CONSTANT, Instruction.Type.DOUBLE, value);
  }

  /** Adds at least one term, from the first on. */
  public static Term sum(List<Term> terms) {
    return terms.stream().reduce(Term::plus).orElseThrow();
  }

  /** Returns the sum. */
  public Term plus(Term other) {
    return binary(Operation.ADD, other);
  }

  /** Returns the difference. */
  public Term minus(Term other) {
    return binary(Operation.SUBTRACT, other);
  }

  /** Returns the product. */
  public Term times(Term other) {
    return binary(Operation.MULTIPLY, other);
  }

  /** Returns the quotient. */
  public Term over(Term other) {
    return binary(Operation.DIVIDE, other);
  }

  /** Returns the lesser value; spaces may differ if one is NaN. */
  public Term min(Term other) {
    return binary(Operation.MIN, other);
  }

  /** Returns the greater value; spaces may differ if one is NaN. */
  public Term max(Term other) {
    return binary(Operation.MAX, other);
  }

  /** Returns the magnitude. */
  public Term abs() {
    return new Term(Operation.ABS, numeric(), 0, this);
  }

  /** Returns the square root. */
  public Term sqrt() {
    return new Term(Operation.SQRT, numeric(), 0, this);
  }

  /** Returns the square. */
  public Term squared() {
    return times(this);
  }

  /** Returns the value as a double. */
  public Term wide() {
    return as(Instruction.Type.DOUBLE);
  }

  /** Returns the value rounded to float. */
  public Term narrow() {
    return as(Instruction.Type.FLOAT);
  }

  /** Returns the condition this &lt; other, which is false if either is NaN. */
  public Term isBelow(Term other) {
    Instruction.Type common = commonType(other);
    return new Term(Operation.LESS, Instruction.Type.CONDITION, 0, as(common), other.as(common));
  }

  /** Returns the condition that the value is neither NaN nor infinite. */
  public Term isFinite() {
    return abs().isBelow(constant(Double.POSITIVE_INFINITY));
  }

  /** Returns one value where this condition holds, and the other elsewhere. */
  public Term choose(Term then, Term otherwise) {
    checkArgument(
        type == Instruction.Type.CONDITION, "choose: expected a condition, such as isBelow gives");
    Instruction.Type common = then.commonType(otherwise);
    return new Term(Operation.CHOOSE, common, 0, this, then.as(common), otherwise.as(common));
  }

  private Term binary(Operation kind, Term other) {
    Instruction.Type common = commonType(other);
    return new Term(kind, common, 0, as(common), other.as(common));
  }

  private Instruction.Type commonType(Term other) {
    if (numeric() == other.numeric()) {
      return type;
    }
    Term wide = type == Instruction.Type.DOUBLE ? this : other;
    return wide.isScalar ? Instruction.Type.FLOAT : Instruction.Type.DOUBLE;
  }

  private Term as(Instruction.Type wanted) {
    return numeric() == wanted ? this : new Term(Operation.CONVERT, wanted, 0, this);
  }

  Instruction.Type numeric() {
    checkArgument(
        type != Instruction.Type.CONDITION,
        "a formula has a condition where it needs a value; write condition.choose(then, otherwise)");
    return type;
  }
}
