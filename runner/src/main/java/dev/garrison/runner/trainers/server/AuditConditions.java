package dev.garrison.runner.trainers.server;

import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;

/** Where audits work. */
final class AuditConditions {
  private AuditConditions() {}

  /**
   * Refuses audits where honest answers may differ, nobody computes them, or too few could agree.
   *
   * @param colluding whether an adversary forges rows
   * @param momentum of the workers, 0 for none
   * @throws UserException naming the option that is in the way
   */
  static void check(RunConfig config, Copies copies, boolean colluding, float momentum) {
    if (!config.audit().isOn()) {
      return;
    }
    int declared = config.population().declared();
    int present = config.rounds().participants();
    if (present < Audit.fewest(declared)) {
      throw refusal(
          "with --nb-decl-byz-workers %d it takes %d workers at a step to tell who is wrong, got %d"
              .formatted(declared, Audit.fewest(declared), present));
    }
    if (config.audit().excludeAfter() > 0 && present < config.population().workers()) {
      throw Flags.EXCLUDE_AFTER.refusal(
          "does not go with --participation, which would still draw the workers left out; leave out one"
              + " of the two");
    }
    if (colluding) {
      throw refusal(
          "it looks for broken machines, and --attack %s forges rows that nobody computes; take a local attack"
              .formatted(config.attack().orElseThrow().name()));
    }
    if (copies.replication() > 1) {
      throw refusal(
          "--assignment has every batch computed several times already; give one of the two");
    }
    if (momentum > 0) {
      throw refusal(
          "the workers' momentum (--worker-momentum, or of --optimizer) differs from one to the other;"
              + " take --optimizer momentum at the server");
    }
  }

  private static UserException refusal(String reason) {
    return Flags.AUDIT.refusal(reason);
  }
}
