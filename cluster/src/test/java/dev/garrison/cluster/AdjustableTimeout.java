package dev.garrison.cluster;

import java.time.Duration;

/** A timeout that a test keeps short only for the steps in which it has to expire. */
final class AdjustableTimeout implements StepTimeout {
  private Duration length;

  AdjustableTimeout(Duration length) {
    this.length = length;
  }

  void set(Duration newLength) {
    length = newLength;
  }

  @Override
  public Duration now() {
    return length;
  }

  @Override
  public void took(Duration step) {}
}
