package dev.garrison.tools.signsgd;

import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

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
    return Arrays.stream(values())
        .filter(method -> method.label().equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                new UserException(
                    "%s: expected %s, got \"%s\""
                        .formatted(
                            option,
                            Arrays.stream(values())
                                .map(Method::label)
                                .collect(Collectors.joining(", ", "one of ", "")),
                            text)));
  }
}
