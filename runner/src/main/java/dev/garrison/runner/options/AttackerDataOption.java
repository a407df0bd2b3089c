package dev.garrison.runner.options;

import dev.garrison.core.OptionValues;

/** Reads and completes {@code --attacker-data} in a run's options. */
public final class AttackerDataOption {
  /**
   * The value under which only an attacker that trains gets a part. The honest workers' examples
   * then depend on the attack, as in most papers, so no comparison uses it.
   */
  public static final String AS_NEEDED = "as-needed";

  private AttackerDataOption() {}

  /** Returns whether a run has attackers, and does not say which examples they hold. */
  public static boolean isLeftOpen(OptionValues options) {
    return Flags.ATTACK.isGiven(options)
        && Flags.NB_REAL_BYZ_WORKERS.get(options) > 0
        && !Flags.ATTACKER_DATA.isGiven(options)
        && !HostFlags.SITES.isGiven(options);
  }

  /** Returns a stored run's options with the value that it had, also if it names none. */
  public static OptionValues namedIn(OptionValues stored) {
    return isLeftOpen(stored) ? stored.with(Flags.ATTACKER_DATA.name(), AS_NEEDED) : stored;
  }
}
