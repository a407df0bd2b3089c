package dev.garrison.tools.evaluate;

import dev.garrison.runner.trainers.StopSignal;

/** Lets tests of other packages run {@code garrison evaluate} in their own process. */
public final class Evaluating {
  private Evaluating() {}

  public static int run(String... words) throws InterruptedException {
    return Evaluate.run(new StopSignal(), words);
  }
}
