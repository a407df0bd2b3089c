package dev.garrison.attacks;

import dev.garrison.core.Plugin;

/**
 * Sends nothing, as a crashed worker would. The proposal is left as it is. One call at a time.
 * Cost: O(1).
 */
@Plugin(name = "silent", aliases = "crash", summary = "sends nothing")
public final class Silent implements LocalAttack {

  @Override
  public boolean tamper(long step, float[] proposal) {
    return false;
  }

  @Override
  public boolean usesVectors() {
    return false;
  }
}
