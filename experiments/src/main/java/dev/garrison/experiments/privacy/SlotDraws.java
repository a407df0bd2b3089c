package dev.garrison.experiments.privacy;

import dev.garrison.core.Batch;
import java.security.SecureRandom;
import java.util.stream.IntStream;

/** Gives each example its slot in a call. No example's slot may depend on the other examples. */
public interface SlotDraws {
  /** From the system's generator. */
  SlotDraws INDEPENDENT =
      (batch, from, to, slots) -> {
        byte[] draws = new byte[to - from];
        new SecureRandom().nextBytes(draws);
        return IntStream.range(0, draws.length).map(k -> draws[k] & (slots - 1)).toArray();
      };

  /**
   * Returns the slots of the examples in [from, to).
   *
   * @param slots their number, a power of two up to 256
   */
  int[] draw(Batch batch, int from, int to, int slots);
}
