package dev.garrison.tools.peer;

import com.google.common.collect.ImmutableSet;
import dev.garrison.core.UserException;
import java.util.Arrays;

/** What ECL-ISVR calls optimizers, each with the options that act under it alone. */
enum Method {
  PDMM("PdmmISVR", "piw", "use_gcoef", "swap-timeout", "credentials"),
  ADMM("AdmmISVR", "piw", "use_gcoef", "swap-timeout", "credentials"),
  DSGD("DSgd", "momentum", "dampening", "weight_decay", "swap-timeout", "credentials"),
  SGD("sgd", "momentum", "dampening", "weight_decay", "nesterov"),
  ADAM("adam", "betas", "eps", "weight_decay");

  final String label;
  private final ImmutableSet<String> options;

  Method(String label, String... options) {
    this.label = label;
    this.options = ImmutableSet.copyOf(options);
  }

  static Method parse(String text) {
    return Arrays.stream(values())
        .filter(method -> method.label.equals(text))
        .findFirst()
        .orElseThrow(() ->
            new UserException(
                "OPTIMIZER: expected PdmmISVR, AdmmISVR, DSgd, sgd or adam, got \"%s\""
                    .formatted(text)));
  }

  /** Whether one node trains on all data. */
  boolean isAlone() {
    return this == SGD || this == ADAM;
  }

  /** Whether an option acts only under other methods. */
  boolean ignores(String option) {
    return !options.contains(option)
        && Arrays.stream(values()).anyMatch(other -> other.options.contains(option));
  }
}
