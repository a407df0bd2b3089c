package dev.garrison.attacks;

import java.util.List;
import java.util.Map;

/** The encoding of examples whose inputs stay in another process, which stamps the triggers. */
public interface RemoteInputs extends InputEncoding {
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
