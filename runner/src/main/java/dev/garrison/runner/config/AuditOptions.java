package dev.garrison.runner.config;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.options.Flags;

/**
 * How often workers are checked by others.
 *
 * @param share probability that a step is audited, in [0, 1]; 0 for never
 * @param excludeAfter steps at which a worker is proven wrong before it is left out of the run; 0
 *     for never
 */
public record AuditOptions(double share, int excludeAfter) {

  static AuditOptions read(OptionValues options) {
    double share = Flags.AUDIT.get(options);
    if (Flags.EXCLUDE_AFTER.isGiven(options) && share == 0) {
      throw Flags.EXCLUDE_AFTER.refusal("goes with --audit SHARE");
    }
    return new AuditOptions(share, Flags.EXCLUDE_AFTER.find(options).orElse(0));
  }

  /** Whether any step may be audited. */
  public boolean isOn() {
    return share > 0;
  }
}
