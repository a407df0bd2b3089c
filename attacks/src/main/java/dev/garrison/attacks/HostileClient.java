package dev.garrison.attacks;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.marks.Unlisted;

/**
 * Multiplies an attacker's update. As under every local attack, a Python program's hostile client
 * has made it. Immutable.
 */
@Plugin(name = "client", summary = "sends the update of a Python program's hostile client")
@Unlisted
public final class HostileClient implements LocalAttack {
  private final float scale;

  /** Needs a Python program with such a client. */
  public HostileClient(
      InputEncoding data,
      @Arg(name = "scale", value = "1", min = 0, help = "factor of the proposal") float scale) {
    ClientGoal.require(data);
    this.scale = scale;
  }

  @Override
  public boolean usesVectors() {
    return scale != 1;
  }

  @Override
  public boolean tamper(long step, float[] proposal) {
    Vectors.scale(scale, proposal, proposal, 0, proposal.length);
    return true;
  }
}
