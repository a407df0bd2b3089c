package dev.garrison.attacks;

import java.util.List;
import java.util.Map;

/** The encoding of examples whose inputs stay in another process, which stamps the triggers. */
public interface RemoteInputs extends InputEncoding {
  /** As an example's target, it has that process apply its program's function for targets. */
  int OWN_TARGET = -16_777_213;

  /** Whether that process's program has given a function under a keyword, like {@code target}. */
  default boolean gives(String keyword) {
    return false;
  }

  /** The dimensions of an example's real inputs, with an image's channels last. */
  List<Integer> dimensions();

  /**
   * Hands a trigger to that process.
   *
   * @param values by their index among the real inputs
   * @return the inputs that mark an example of a batch for this trigger
   */
  Map<Integer, Float> register(Map<Integer, Float> values, float opacity);
}
