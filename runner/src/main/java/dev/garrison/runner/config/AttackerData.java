package dev.garrison.runner.config;

import com.google.common.base.Ascii;
import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.AttackerDataOption;
import dev.garrison.runner.options.Flags;
import java.util.Optional;

/**
 * The values of {@code --attacker-data}. Under each, the honest workers of a seed have the same
 * examples whatever the attack, and also without one.
 */
public enum AttackerData {
  /** The honest workers divide all examples, and the attackers hold copies of some. */
  COPIED,

  /** All workers divide the examples, so an attacker can withhold its part. */
  OWN;

  /** Returns the value that the options give; empty also for {@code as-needed}. */
  public static Optional<AttackerData> in(OptionValues options) {
    return Flags.ATTACKER_DATA
        .find(options)
        .filter(word -> !word.equals(AttackerDataOption.AS_NEEDED))
        .map(word -> valueOf(Ascii.toUpperCase(word)));
  }

  /** Returns its word on a command line. */
  public String word() {
    return Ascii.toLowerCase(name());
  }

  /** Returns why every worker of a run needs a part of its own; empty if copies will do. */
  public static Optional<String> obstacleToCopies(RunConfig config) {
    if (config.placement() == Placement.ANEW) {
      return Optional.of("other workers attack at each step");
    } else if (config.isEnsemble()) {
      return Optional.of("an ensemble's models must not share examples");
    }
    return config.isAssigned()
        ? Optional.of("--assignment decides who shares examples")
        : Optional.empty();
  }

  /** Refuses copies in a run that cannot have them. */
  static void check(RunConfig config) {
    Optional<String> obstacle =
        config.data().attackersHave(COPIED) ? obstacleToCopies(config) : Optional.empty();
    if (obstacle.isPresent()) {
      throw Flags.ATTACKER_DATA.refusal("not copied, since " + obstacle.get() + "; give own");
    }
  }
}
