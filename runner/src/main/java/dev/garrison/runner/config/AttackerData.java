package dev.garrison.runner.config;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSortedSet;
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

  /** Returns whether the options give this value. */
  public boolean isAskedFor(OptionValues options) {
    return in(options).equals(Optional.of(this));
  }

  /** Returns its word on a command line. */
  public String word() {
    return Ascii.toLowerCase(name());
  }

  /** Returns the workers that hold copies. In a run without an attack, they are honest. */
  public static ImmutableSortedSet<Integer> copying(RunConfig config) {
    return COPIED.isAskedFor(config.options())
        ? WorkerRoles.read(config.options(), config.numerics().seed()).byzantine()
        : ImmutableSortedSet.of();
  }

  /** Returns why every worker of a run needs a part of its own; empty if copies will do. */
  public static Optional<String> obstacleToCopies(RunConfig config) {
    if (config.placement() == Placement.ANEW) {
      return Optional.of("other workers attack at each step");
    } else if (config.isEnsemble()) {
      return Optional.of("an ensemble's models must not share examples");
    }
    return Flags.ASSIGNMENT
        .unusual(config.options())
        .map(assignment -> "--assignment decides who shares examples");
  }

  /** Refuses copies in a run that cannot have them. */
  static void check(RunConfig config) {
    Optional<String> obstacle =
        COPIED.isAskedFor(config.options()) ? obstacleToCopies(config) : Optional.empty();
    if (obstacle.isPresent()) {
      throw Flags.ATTACKER_DATA.refusal("not copied, since " + obstacle.get() + "; give own");
    }
  }
}
