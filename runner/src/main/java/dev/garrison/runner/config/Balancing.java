package dev.garrison.runner.config;

import com.google.common.base.Ascii;
import dev.garrison.core.OptionValues;
import dev.garrison.experiments.calibration.PriorShift;
import dev.garrison.runner.options.Flags;
import java.util.List;

/**
 * How workers treat classes of unequal size.
 *
 * @param weights the value of {@code --class-weights}
 * @param logitOffset whether each worker adds the log of its class shares to its logits
 */
public record Balancing(ClassWeights weights, boolean logitOffset) {
  /** The values of {@code --class-weights}. */
  public enum ClassWeights {
    NONE,
    SOFT,
    BALANCED,
    BALANCED_TRAINING
  }

  /** Reads it from options that need not be complete. */
  public static Balancing read(OptionValues options) {
    String word = Flags.CLASS_WEIGHTS.get(options).replace('-', '_');
    return new Balancing(
        ClassWeights.valueOf(Ascii.toUpperCase(word)), Flags.LOGIT_OFFSET.isGiven(options));
  }

  /** Returns whether batches are balanced softly, which stages do and no partition. */
  public boolean isSoft() {
    return weights == ClassWeights.SOFT;
  }

  /** Returns whether each worker draws its classes equally often. */
  public boolean isFull() {
    return weights != ClassWeights.NONE && !isSoft();
  }

  /** Returns whether classes are balanced only for training. */
  public boolean isUndone() {
    return isSoft() || weights == ClassWeights.BALANCED_TRAINING;
  }

  /**
   * Returns the amounts on the logits that undo it.
   *
   * @param counts each worker's number of examples of each class
   * @param liars the number of workers whose counts may be false
   */
  public double[] priorShift(List<int[]> counts, int liars) {
    return isSoft() ? PriorShift.ofSoft(counts, liars) : PriorShift.of(counts, liars, logitOffset);
  }
}
