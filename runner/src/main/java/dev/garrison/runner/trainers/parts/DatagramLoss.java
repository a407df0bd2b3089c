package dev.garrison.runner.trainers.parts;

import dev.garrison.cluster.WorkerCounts;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.config.ClusterConfig;
import dev.garrison.runner.config.RunConfig;
import java.util.List;
import java.util.Optional;

/** Says what lost datagrams do to a run, before it and after it. */
public final class DatagramLoss {

  private static final String REMEDY = "give --udp-fill zero, or leave --udp out";

  private DatagramLoss() {}

  /** Warns of a defence to which one lost datagram may cost a whole proposal. */
  public static Optional<String> warning(PluginRegistry registry, RunConfig config) {
    if (!fillsWithNan(config)) {
      return Optional.empty();
    }
    return RunRules.properties(registry, config)
        .losingRowsToNan()
        .map(name ->
            "--udp: a lost datagram leaves NaN in a proposal, which can make all of it useless to %s; %s"
                .formatted(name, REMEDY));
  }

  /** The cause of skipped steps and its remedy, if lost datagrams can account for them. */
  public static Optional<String> behindSkips(
      RunConfig config, List<WorkerCounts> counts, long skipped) {
    long all = counts.stream().mapToLong(WorkerCounts::datagrams).sum();
    long lost = counts.stream().mapToLong(WorkerCounts::datagramsLost).sum();
    if (lost == 0 || lost < skipped) {
      return Optional.empty();
    }
    String loss = "%d of %d UDP datagrams were lost or late".formatted(lost, all);
    long blocked =
        counts.stream()
            .filter(one -> one.datagrams() > 0 && one.datagramsLost() == one.datagrams())
            .count();
    if (blocked > 0) {
      return Optional.of(
          loss
              + ", and none arrived in time from %d of the workers; open the server's UDP port in the firewall, or leave --udp out"
                  .formatted(blocked));
    }
    return fillsWithNan(config)
        ? Optional.of(loss + ", which left NaN in the proposals; " + REMEDY)
        : Optional.empty();
  }

  private static boolean fillsWithNan(RunConfig config) {
    return config.cluster().filter(ClusterConfig::fillsLossesWithNan).isPresent();
  }
}
