package dev.garrison.runner.optimizers;

import static com.google.common.base.Preconditions.checkArgument;

/** Checks of arguments that an inclusive range cannot express. */
final class Checks {
  private Checks() {}

  static void aboveZero(String name, float value) {
    checkArgument(value > 0, "%s: must be above 0, got %s", name, value);
  }

  static void belowOne(String name, double value) {
    checkArgument(value < 1, "%s: must be below 1, got %s", name, value);
  }
}
