package dev.garrison.aggregators.space;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.space.Instruction.Operation;
import java.util.Arrays;
import java.util.List;

/**
 * Runs a formula on arrays, with Java's rounding. It takes one instruction at a time over a strip
 * of columns, so that the JVM makes vector code of each. One thread at a time.
 */
final class Interpreter {
  /** So many columns of a few dozen values stay in the first-level cache. */
  private static final int STRIP = 256;

  private final List<Instruction> instructions;
  private final int[] results;

  /** Each instruction has one of the two. A condition is 1 or 0, in the type that it compared. */
  private final float[][] floats;

  private final double[][] doubles;

  Interpreter(Formula formula) {
    instructions = formula.instructions();
    results = Ints.toArray(formula.results());
    floats = new float[instructions.size()][];
    doubles = new double[instructions.size()][];
    for (int at = 0; at < floats.length; at++) {
      Instruction instruction = instructions.get(at);
      boolean wide =
          instruction.type() == Instruction.Type.CONDITION
              ? isWide(instruction.operands().get(0))
              : instruction.type() == Instruction.Type.DOUBLE;
      if (wide) {
        doubles[at] = new double[STRIP];
      } else {
        floats[at] = new float[STRIP];
      }
    }
  }

  /** Writes the columns [from, to) of each result, and returns {@code out}. */
  float[][] write(double[] numbers, float[][] rows, float[][] out, int from, int to) {
    for (int start = from; start < to; start += STRIP) {
      int length = Math.min(STRIP, to - start);
      runStrip(numbers, rows, start, length, start == from);
      for (int r = 0; r < results.length; r++) {
        if (isWide(results[r])) {
          narrow(doubles[results[r]], out[r], start, length);
        } else {
          System.arraycopy(floats[results[r]], 0, out[r], start, length);
        }
      }
    }
    return out;
  }

  /** Returns the sum of each result over the columns [from, to). */
  double[] totals(double[] numbers, float[][] rows, int from, int to) {
    double[] totals = new double[results.length];
    for (int start = from; start < to; start += STRIP) {
      int length = Math.min(STRIP, to - start);
      runStrip(numbers, rows, start, length, start == from);
      for (int r = 0; r < results.length; r++) {
        for (int k = 0; k < length; k++) {
          totals[r] += value(results[r], k);
        }
      }
    }
    return totals;
  }

  private void runStrip(double[] numbers, float[][] rows, int start, int length, boolean first) {
    for (int at = 0; at < floats.length; at++) {
      Instruction instruction = instructions.get(at);
      if (instruction.isScalar() && !first) {
        continue;
      }
      switch (instruction.operation()) {
        case ROW -> System.arraycopy(rows[instruction.index()], start, floats[at], 0, length);
        case NUMBER -> Arrays.fill(doubles[at], numbers[instruction.index()]);
        case CONSTANT -> Arrays.fill(doubles[at], instruction.value());
        case CONVERT -> convert(instruction.operands().get(0), at, length);
        case CHOOSE -> choose(instruction, at, length);
        default -> {
          int a = instruction.operands().get(0);
          int b = instruction.operands().get(instruction.operands().size() - 1);
          if (isWide(at)) {
            compute(instruction.operation(), doubles[a], doubles[b], doubles[at], length);
          } else {
            compute(instruction.operation(), floats[a], floats[b], floats[at], length);
          }
        }
      }
    }
  }

  private boolean isWide(int at) {
    return doubles[at] != null;
  }

  private double value(int at, int column) {
    return isWide(at) ? doubles[at][column] : floats[at][column];
  }

  private void convert(int from, int to, int length) {
    if (isWide(from)) {
      narrow(doubles[from], floats[to], 0, length);
      return;
    }
    float[] narrow = floats[from];
    double[] wide = doubles[to];
    for (int k = 0; k < length; k++) {
      wide[k] = narrow[k];
    }
  }

  private static void narrow(double[] wide, float[] out, int at, int length) {
    for (int k = 0; k < length; k++) {
      out[at + k] = (float) wide[k];
    }
  }

  private void choose(Instruction instruction, int at, int length) {
    int condition = instruction.operands().get(0);
    // An index, since a branch would be mispredicted half of the time
    int[] sources = {instruction.operands().get(2), instruction.operands().get(1)};
    for (int k = 0; k < length; k++) {
      int source = sources[(int) value(condition, k)];
      if (isWide(at)) {
        doubles[at][k] = doubles[source][k];
      } else {
        floats[at][k] = floats[source][k];
      }
    }
  }

  private static void compute(Operation operation, float[] a, float[] b, float[] out, int length) {
    switch (operation) {
      case ADD -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] + b[k];
        }
      }
      case SUBTRACT -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] - b[k];
        }
      }
      case MULTIPLY -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] * b[k];
        }
      }
      case DIVIDE -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] / b[k];
        }
      }
      case MIN -> {
        for (int k = 0; k < length; k++) {
          out[k] = Math.min(a[k], b[k]);
        }
      }
      case MAX -> {
        for (int k = 0; k < length; k++) {
          out[k] = Math.max(a[k], b[k]);
        }
      }
      case ABS -> {
        for (int k = 0; k < length; k++) {
          out[k] = Math.abs(a[k]);
        }
      }
      case SQRT -> {
        for (int k = 0; k < length; k++) {
          out[k] = (float) Math.sqrt(a[k]);
        }
      }
      case LESS -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] < b[k] ? 1 : 0;
        }
      }
      default -> throw new AssertionError(operation);
    }
  }

  private static void compute(
      Operation operation, double[] a, double[] b, double[] out, int length) {
    switch (operation) {
      case ADD -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] + b[k];
        }
      }
      case SUBTRACT -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] - b[k];
        }
      }
      case MULTIPLY -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] * b[k];
        }
      }
      case DIVIDE -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] / b[k];
        }
      }
      case MIN -> {
        for (int k = 0; k < length; k++) {
          out[k] = Math.min(a[k], b[k]);
        }
      }
      case MAX -> {
        for (int k = 0; k < length; k++) {
          out[k] = Math.max(a[k], b[k]);
        }
      }
      case ABS -> {
        for (int k = 0; k < length; k++) {
          out[k] = Math.abs(a[k]);
        }
      }
      case SQRT -> {
        for (int k = 0; k < length; k++) {
          out[k] = Math.sqrt(a[k]);
        }
      }
      case LESS -> {
        for (int k = 0; k < length; k++) {
          out[k] = a[k] < b[k] ? 1 : 0;
        }
      }
      default -> throw new AssertionError(operation);
    }
  }
}
