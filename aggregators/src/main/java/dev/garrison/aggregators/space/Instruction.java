package dev.garrison.aggregators.space;

import java.util.List;

/**
 * One line of a {@link Formula}, as a {@link Device} reads it.
 *
 * @param type of the result
 * @param operands places of earlier instructions. Their values have one type, which is the result's
 *     except under {@code CONVERT} and {@code LESS}
 * @param value the index of a row or a number, or a constant
 * @param isScalar whether the result is the same at every coordinate
 */
public record Instruction(
    Operation operation, Type type, List<Integer> operands, double value, boolean isScalar) {
  /** What an instruction computes. */
  public enum Operation {
    ROW,
    NUMBER,
    CONSTANT,
    /** From float to double, or back. */
    CONVERT,
    ADD,
    SUBTRACT,
    MULTIPLY,
    DIVIDE,
    MIN,
    MAX,
    ABS,
    SQRT,
    LESS,
    /** The second operand where the first, a condition, holds, and otherwise the third. */
    CHOOSE
  }

  /** The kind of a value. */
  public enum Type {
    FLOAT,
    DOUBLE,
    CONDITION
  }

  /** Returns the index of a {@code ROW} or a {@code NUMBER}. */
  public int index() {
    return (int) value;
  }
}
