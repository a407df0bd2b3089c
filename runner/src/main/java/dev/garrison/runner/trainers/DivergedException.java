package dev.garrison.runner.trainers;

import dev.garrison.core.ExitStatus;

/**
 * The model has diverged: a loss or gradient is not finite, which ends the run. A program also ends
 * with it if its run did not do its work, as when most steps were skipped. Carries no stack trace.
 */
public final class DivergedException extends RuntimeException implements ExitStatus {
  private static final long serialVersionUID = 1L;
  private static final int STATUS = 3;

  /** {@code message} names the step. */
  public DivergedException(String message) {
    super(message, null, false, false);
  }

  @Override
  public int status() {
    return STATUS;
  }

  /**
   * Checks that the aggregate and the loss of a step are finite.
   *
   * @throws DivergedException if not
   */
  public static void refuse(StepReport report) {
    if (!report.skipped() && !Double.isFinite(report.gradientNorm())) {
      throw new DivergedException(
          "step %d: the aggregate is not finite: the model diverged".formatted(report.step()));
    }
    // Without an honest answer there is no loss to check; such a step is skipped, with a warning.
    boolean judged = !(Double.isNaN(report.loss()) && report.skipped());
    if (judged && !Double.isFinite(report.loss())) {
      throw new DivergedException(
          "step %d: the loss of the honest workers is not finite: the model diverged"
              .formatted(report.step()));
    }
  }
}
