package dev.garrison.deploy;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multimaps;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.UserException;

/** How many nodes must come up. */
enum NodeQuorum {
  /** All nodes. */
  ALL,

  /** More than half of the nodes of each job. */
  QUORUM;

  /** Whether enough of the wanted nodes are up. */
  boolean isMet(ImmutableList<TaskId> wanted, ImmutableSet<TaskId> up) {
    if (this == ALL) {
      return up.containsAll(wanted);
    }
    return Multimaps.index(wanted, TaskId::job).asMap().values().stream()
        .allMatch(job -> 2 * job.stream().filter(up::contains).count() > job.size());
  }

  @Override
  public String toString() {
    return Ascii.toLowerCase(name());
  }

  /**
   * @throws UserException if the text is neither {@code all} nor {@code quorum}
   */
  static NodeQuorum parse(String text) {
    return switch (text) {
      case "all" -> ALL;
      case "quorum" -> QUORUM;
      default ->
          throw UserException.option("require", "expected all or quorum, got \"" + text + "\"");
    };
  }
}
