package dev.garrison.sites.server;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import dev.garrison.cluster.sites.proto.HeldTensor;
import dev.garrison.cluster.sites.proto.Task;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads which frozen tensors a site has changed, as docs/protocol.md defines it. */
final class FrozenChanges {
  private static final String PREFIX = "changed frozen tensors: ";

  private FrozenChanges() {}

  static boolean areIn(String problem) {
    return problem.startsWith(PREFIX);
  }

  /** The tensors' names. Words that are no position of a frozen tensor are passed over. */
  static List<String> names(String problem, Task task) {
    if (!areIn(problem)) {
      return List.of();
    }
    return Splitter.on(' ')
        .splitToStream(problem.substring(PREFIX.length()))
        .map(Ints::tryParse)
        .filter(k -> k != null && k >= 0 && k < task.getHeldTensorsCount())
        .distinct()
        .map(task::getHeldTensors)
        .filter(tensor -> tensor.getRole() == HeldTensor.Role.FROZEN)
        .map(HeldTensor::getName)
        .toList();
  }

  /** The names by seat, for the connected sites that have changed any. */
  static Map<Integer, List<String>> bySeat(SiteRegistry registry, Task task) {
    Map<Integer, List<String>> changes = new TreeMap<>();
    if (task.getHeldTensorsCount() > 0) {
      for (SiteSession site : registry.joined()) {
        site.seat.ifPresent(seat -> changes.put(seat, names(site.call.problem(), task)));
      }
    }
    changes.values().removeIf(List::isEmpty);
    return changes;
  }
}
