package dev.garrison.tools.predict;

/** Gives the tests of other packages {@code garrison predict} in their own process. */
public final class Predicting {
  private Predicting() {}

  /** Returns the exit status. */
  public static int run(String... words) {
    return Predict.run(words);
  }
}
