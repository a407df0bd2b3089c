package dev.garrison.runner.transport;

import com.google.common.base.Ascii;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.RunNotes;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Warns if one host runs more than f workers, since the run then does not tolerate its fault. */
final class CrowdedHosts {
  private CrowdedHosts() {}

  /**
   * Logs the warning of a run, if it has one, and adds it to the outcome. A cluster on loopback is
   * a trial on the server's own machine, and has no hosts to spread over.
   */
  static void check(RunConfig config, List<Optional<String>> hosts, RunNotes notes) {
    if (Clusters.of(config).workers().stream().allMatch(node -> node.host().isEmpty())) {
      return;
    }
    warning(hosts, config.population().workers(), config.population().declared())
        .ifPresent(notes::reportUntilResume);
  }

  /**
   * Returns the warning for workers that take the nodes in turn.
   *
   * @param hosts each node's machine; a node without one counts as a machine of its own
   */
  static Optional<String> warning(List<Optional<String>> hosts, int workers, int f) {
    Map<String, Integer> loads = new LinkedHashMap<>();
    for (int worker = 0; worker < workers; worker++) {
      int node = worker % hosts.size();
      loads.merge(
          hosts
              .get(node)
              .map(Ascii::toLowerCase)
              .map("host "::concat)
              .orElse("the host of node " + node),
          1,
          Integer::sum);
    }
    Map.Entry<String, Integer> fullest =
        Collections.max(loads.entrySet(), Map.Entry.comparingByValue());
    int load = fullest.getValue();
    if (f == 0 || load <= f) {
      return Optional.empty();
    }
    return Optional.of(
        "%s runs %d of the %d workers, so f = %d does not cover a fault of that host; spread the workers over %d hosts%s"
            .formatted(
                fullest.getKey(),
                load,
                workers,
                f,
                (workers - 1) / f + 1,
                2L * load < workers ? ", or raise f to " + load : ""));
  }
}
