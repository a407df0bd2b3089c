package dev.garrison.tools.signsgd;

import com.google.common.collect.Maps;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The optimizers that the study compares. */
@Json.Hyphenated
public enum Method {
  /** Sum of the workers' proposals. */
  DISTSGD,
  /** Majority vote of the signs of gradients. */
  SIGNSGD,
  /** Majority vote of the signs of momenta. */
  SIGNUM;

  /** The name on the command line. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the workers send their momentum. */
  public boolean hasMomentum() {
    return this != SIGNSGD;
  }

  /** Whether the optimizer supports weight decay. */
  public boolean hasWeightDecay() {
    return this != DISTSGD;
  }

  /**
   * Reads a name.
   *
   * @param option the option with the name, for messages
   * @throws UserException if there is no such optimizer
   */
  public static Method parse(String option, String text) {
    Map<String, Method> all = Maps.uniqueIndex(List.of(values()), Method::label);
    if (!all.containsKey(text)) {
      throw new UserException(
          "%s: expected one of %s, got \"%s\""
              .formatted(option, String.join(", ", all.keySet()), text));
    }
    return all.get(text);
  }
}
