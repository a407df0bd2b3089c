package dev.garrison.tools.detox;

import dev.garrison.runner.internal.ConsoleLog;

/** {@code garrison detox}: as {@link Detox}, but a batch is each worker's by default. */
final class DetoxVerb {
  static {
    ConsoleLog.select();
  }

  private DetoxVerb() {}

  public static void main(String[] words) throws InterruptedException {
    Detox.runAndExit(BatchOf.WORKER, words);
  }
}
