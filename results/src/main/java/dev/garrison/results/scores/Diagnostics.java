package dev.garrison.results.scores;

import java.util.List;

/**
 * What a report draws of an evaluation. Its size does not grow with the examples or classes.
 *
 * @param confusions the commonest mistakes first; all of them up to {@link #MATRIX_CLASSES} classes
 * @param rankings of the positive class, or of those with the lowest average precision
 * @param residuals of examples that lie evenly among a regression's
 */
public record Diagnostics(
    List<Confusion> confusions, List<Ranking> rankings, List<Residual> residuals) {
  /** The most classes whose whole confusion matrix is kept. */
  public static final int MATRIX_CLASSES = 30;

  static final Diagnostics NONE = new Diagnostics(List.of(), List.of(), List.of());

  /**
   * A cell of the confusion matrix, off its diagonal.
   *
   * @param actual number of the right class
   * @param predicted number of the model's answer
   * @param examples how often that happened
   */
  public record Confusion(int actual, int predicted, long examples) {}

  /**
   * One example of a regression, in the label's units.
   *
   * @param predicted the model's answer
   * @param residual the label minus the answer
   */
  public record Residual(double predicted, double residual) {}

  /** Copies the lists. */
  public Diagnostics {
    confusions = List.copyOf(confusions);
    rankings = List.copyOf(rankings);
    residuals = List.copyOf(residuals);
  }
}
