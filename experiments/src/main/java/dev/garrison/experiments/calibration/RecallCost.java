package dev.garrison.experiments.calibration;

import com.google.common.primitives.Doubles;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** How many examples of one class a model finds before and after a shift of its bias. */
public record RecallCost(int label, int examples, int foundBefore, int foundAfter) {
  /**
   * Returns the class whose recall the shift lowers most; empty if it lowers none.
   *
   * @param odds the exponentials of each example's logits
   */
  static Optional<RecallCost> greatest(List<float[]> odds, int[] labels, double[] shift) {
    double[] noShift = new double[shift.length];
    int[] examples = new int[shift.length];
    int[] before = new int[shift.length];
    int[] after = new int[shift.length];
    for (int i = 0; i < labels.length; i++) {
      int label = labels[i];
      examples[label]++;
      before[label] += answer(odds.get(i), noShift) == label ? 1 : 0;
      after[label] += answer(odds.get(i), shift) == label ? 1 : 0;
    }
    return IntStream.range(0, shift.length)
        .filter(k -> after[k] < before[k])
        .mapToObj(k -> new RecallCost(k, examples[k], before[k], after[k]))
        .max(Comparator.comparingDouble(RecallCost::lostShare));
  }

  private static int answer(float[] odds, double[] shift) {
    double[] logits =
        IntStream.range(0, odds.length)
            .mapToDouble(k -> StrictMath.log(odds[k]) + shift[k])
            .toArray();
    return Doubles.indexOf(logits, Doubles.max(logits));
  }

  private double lostShare() {
    return (double) (foundBefore - foundAfter) / examples;
  }
}
