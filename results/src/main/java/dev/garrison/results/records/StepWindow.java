package dev.garrison.results.records;

/**
 * Consecutive steps that are recorded together. Windows widen as a run goes on, so that a million
 * steps have 223 of them. They depend on the step alone, so a resumed run has the same ones.
 *
 * @param first its first step, from 1
 * @param last its last step
 */
public record StepWindow(long first, long last) {
  private static final int NARROWEST = 8;
  private static final int PER_DOUBLING = 16;

  /** The window of a step. */
  public static StepWindow of(long step) {
    long width = Math.max(NARROWEST, Long.highestOneBit(step - 1) / PER_DOUBLING);
    long before = (step - 1) / width * width;
    return new StepWindow(before + 1, before + width);
  }
}
