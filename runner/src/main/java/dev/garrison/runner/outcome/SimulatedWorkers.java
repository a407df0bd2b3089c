package dev.garrison.runner.outcome;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.partitions.AllExamples;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.experiments.shards.ShardNotes;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.SavedRun;
import java.nio.file.Path;

/**
 * Recognizes runs whose workers stand for nobody, so that a finding about one would mean nothing.
 */
public final class SimulatedWorkers {
  private SimulatedWorkers() {}

  /** Returns whether all workers are in one process, and nobody attacks. */
  public static boolean areUndisturbed(RunConfig config) {
    return !config.isGiven(HostFlags.SERVER)
        && config.transport().name().matches("in-process|rehearsal")
        && config.attack().isEmpty()
        && config.localAttack().isEmpty()
        && !config.experiment().name().equals("mnistAttack");
  }

  private static boolean areUndisturbed(Identity identity, OptionValues options) {
    return !Flags.anyGiven(
            options, HostFlags.SERVER, HostFlags.PEERS, HostFlags.SITES, HostFlags.MPI)
        && HostFlags.TRANSPORT.get(options).name().equals("in-process")
        && !identity.isAttacked()
        && !identity.names(Flags.EXPERIMENT, "mnistAttack");
  }

  /** Returns the name of the partition within any layers, or an empty string if it is unknown. */
  public static String partition(Identity identity) {
    return identity
        .argument("partition")
        .orElse("")
        .replaceFirst("^.*,of:\\(?", "")
        .replaceFirst("[,)].*", "");
  }

  /** Returns whether Spark's estimator has dealt the shards, and they are not a user's files. */
  public static boolean hasDealtShards(Identity identity) {
    return identity.argument(ShardNotes.ARGUMENT).isPresent();
  }

  /** Returns whether such workers have the same rows, rows that Spark dealt, or whole sources. */
  public static boolean areNotJudged(Path dir, Identity identity, boolean hasSources) {
    boolean alike =
        hasSources || PluginSpec.of(partition(identity)).isOneOf(AllExamples.class, BySource.class);
    return (alike || hasDealtShards(identity))
        && SavedRun.findIntact(dir)
            .filter(run -> areUndisturbed(identity, run.options()))
            .isPresent();
  }
}
