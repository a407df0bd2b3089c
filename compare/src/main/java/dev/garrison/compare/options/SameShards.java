package dev.garrison.compare.options;

import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.WorkerRoles;

/** Tells a report's reader that all runs of a seed give the honest workers the same data. */
public final class SameShards {
  private SameShards() {}

  /** Returns a report's sentences on what the attackers hold, and on what that means. */
  public static String describe(AttackerData data, WorkerRoles roles) {
    String same = "All runs of a seed give the honest workers the same examples. ";
    return switch (data) {
      case COPIED ->
          same
              + "The attackers hold no data of their own: the honest workers, %d of %d, divide all examples, and each attacker has a copy of one's part, also in the run without an attack (--attacker-data copied). Workers with equal data can lower that run's scores under a rule that rewards agreement."
                  .formatted(roles.workers() - roles.byzantine().size(), roles.workers());
      case OWN ->
          same
              + "The attackers hold data of their own, which the run without an attack uses and any attack can withhold (--attacker-data own). The harmless attack little,z:0 shows what that alone costs.";
    };
  }
}
