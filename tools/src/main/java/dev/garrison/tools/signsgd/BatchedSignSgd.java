package dev.garrison.tools.signsgd;

import dev.garrison.compare.sweep.BatchProgram;
import dev.garrison.runner.trainers.StopSignal;

/** Offers {@link SignSgd} to {@code sweep batch}. */
public final class BatchedSignSgd implements BatchProgram {
  @Override
  public String name() {
    return "signsgd";
  }

  @Override
  public int run(StopSignal stop, String[] args) {
    return SignSgd.run(stop, args);
  }
}
