package dev.garrison.compare.options;

import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.WorkerRoles;
import dev.garrison.runner.options.Flags;
import java.util.List;

/** Gives all runs of a seed the same honest workers' data, so that only their attacks differ. */
public final class SameShards {
  private SameShards() {}

  /**
   * Chooses the {@code --attacker-data} of a comparison. Attackers get copies if the examples can
   * be divided among the honest workers alone, since no attack can then withhold any. They keep a
   * part of their own where examples have owners, or must not be used twice.
   *
   * @param attacked any of its runs under attack
   */
  public static AttackerData choose(RunConfig attacked, Experiment data, List<Long> seeds) {
    if (AttackerData.obstacleToCopies(attacked).isPresent()
        || data.train().access() == ExampleAccess.STREAMED) {
      return AttackerData.OWN;
    }
    int workers = attacked.population().workers();
    int honest = workers - attacked.population().byzantine().size();
    boolean staysWithOwners =
        Flags.PRIVACY.find(attacked.options()).isPresent() || data.train().rowSources().isPresent();
    if (staysWithOwners && divides(data, workers, seeds)) {
      return AttackerData.OWN;
    }
    return divides(data, honest, seeds) ? AttackerData.COPIED : AttackerData.OWN;
  }

  private static boolean divides(Experiment data, int parts, List<Long> seeds) {
    for (long seed : seeds) {
      Seed ofPartition = new Seed(seed).derive("partition");
      if (data instanceof PythonExperiment python && !python.functionDivides(parts, ofPartition)) {
        return false;
      }
      try {
        data.partition().assign(data.train(), parts, ofPartition);
      } catch (IllegalArgumentException | UserException refused) {
        // Sites, for example, have a fixed number of parts. If no number fits, the runs say why.
        return false;
      }
    }
    return true;
  }

  /** Returns a report's sentences on what the attackers hold, and on what that means. */
  public static String describe(AttackerData data, WorkerRoles roles) {
    String same = "All runs of a seed give the honest workers the same examples. ";
    return switch (data) {
      case COPIED ->
          same
              + "The attackers hold no data of their own: the honest workers, %d of %d, divide all examples, and each attacker has a copy of one's part, also in the run without an attack (--attacker-data copied)."
                  .formatted(roles.workers() - roles.byzantine().size(), roles.workers());
      case OWN ->
          same
              + "The attackers hold data of their own, which the run without an attack uses and any attack can withhold (--attacker-data own). The harmless attack little,z:0 shows what that alone costs.";
    };
  }
}
