package dev.garrison.results.scores;

/** The probabilities that scores rank and that a run's predictions list, so that both tie alike. */
public final class Softmax {
  private Softmax() {}

  /**
   * Fills {@code out} from as many logits, starting at {@code from}. It rounds to single precision
   * before it divides, as an exported model does.
   */
  public static void of(float[] logits, int from, float[] out) {
    float largest = Float.NEGATIVE_INFINITY;
    for (int k = 0; k < out.length; k++) {
      largest = Math.max(largest, logits[from + k]);
    }
    double sum = 0;
    for (int k = 0; k < out.length; k++) {
      out[k] = (float) StrictMath.exp(logits[from + k] - largest);
      sum += out[k];
    }
    for (int k = 0; k < out.length; k++) {
      out[k] /= (float) sum;
    }
  }

  /** Returns the first of the likeliest classes, whose outputs start at {@code from}. */
  public static int likeliest(float[] outputs, int from, int width) {
    int best = 0;
    for (int k = 1; k < width; k++) {
      best = outputs[from + k] > outputs[from + best] ? k : best;
    }
    return best;
  }
}
