package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The slots of a cluster and the addresses of their nodes. Immutable.
 *
 * @param spec the cluster
 * @param server the parameter server's slot
 * @param addresses of the slots' nodes, in the order given
 */
record ClusterMembers(
    ClusterSpec spec, TaskId server, ImmutableMap<TaskId, HostAndPort> addresses) {

  /**
   * @throws UserException if there is not exactly one parameter server, or a job's name is reserved
   */
  static ClusterMembers of(ClusterSpec spec, String serverJob) {
    ImmutableList<HostAndPort> servers = spec.jobs().get(serverJob);
    if (servers == null) {
      throw new UserException(
          "no job \""
              + serverJob
              + "\"; jobs: "
              + String.join(", ", spec.jobs().keySet())
              + "; --ps-job-name says which is the parameter server's, --graph ring does without one");
    }
    if (servers.size() > 1) {
      throw new UserException(
          "job \""
              + serverJob
              + "\" has "
              + servers.size()
              + " nodes; there is one parameter server, and it is trusted");
    }
    return new ClusterMembers(spec, new TaskId(serverJob, 0), addresses(spec));
  }

  /**
   * The addresses of all slots, job after job.
   *
   * @throws UserException if a job's name is reserved
   */
  static ImmutableMap<TaskId, HostAndPort> addresses(ClusterSpec spec) {
    ImmutableMap.Builder<TaskId, HostAndPort> addresses = ImmutableMap.builder();
    spec.jobs()
        .forEach((job, nodes) -> {
          for (int i = 0; i < nodes.size(); i++) {
            addresses.put(new TaskId(slotName(job), i), nodes.get(i));
          }
        });
    return addresses.buildOrThrow();
  }

  /**
   * Reads a slot of this cluster.
   *
   * @throws UserException if there is no such slot
   */
  TaskId slot(String option, String text) {
    TaskId slot;
    try {
      slot = TaskId.parse(text);
    } catch (UserException e) {
      throw e.inOption(option);
    }
    if (!addresses.containsKey(slot)) {
      String nodes = Escape.excerpt(addresses.keySet().toString());
      throw UserException.option(option, "no node " + slot + "; nodes: " + nodes);
    }
    return slot;
  }

  /**
   * Checks that a job exists.
   *
   * @throws UserException if it does not
   */
  static void checkJob(ClusterSpec spec, String option, String job) {
    if (!spec.jobs().containsKey(job)) {
      throw UserException.option(
          option, "no job \"" + job + "\"; jobs: " + String.join(", ", spec.jobs().keySet()));
    }
  }

  /**
   * Checks that nodes can run at the same time: two processes cannot listen on the same address.
   *
   * @throws UserException with a message that names two conflicting nodes
   */
  static void checkApart(Map<TaskId, HostAndPort> addresses, Iterable<TaskId> slots) {
    Map<HostAndPort, TaskId> taken = new HashMap<>();
    for (TaskId slot : slots) {
      TaskId other = taken.put(addresses.get(slot), slot);
      if (other != null && addresses.get(slot).getPort() != 0) {
        throw UserException.option(
            "cluster",
            addresses.get(slot)
                + " is both "
                + other
                + " and "
                + slot
                + "; give each node a port of its own");
      }
    }
  }

  /**
   * Reads the value of {@code --cluster} and hands it to a function. Errors of both name that
   * option.
   */
  static <T> T read(String text, Map<String, String> environment, Function<ClusterSpec, T> use) {
    try {
      return use.apply(ClusterSource.read(text, environment));
    } catch (UserException e) {
      throw e.inOption(DeployOptions.CLUSTER.name());
    }
  }

  private static String slotName(String job) {
    if (job.isEmpty() || job.equals(TaskId.CLIENT.job())) {
      throw new UserException("job \"" + job + "\": this name is reserved");
    }
    return job;
  }
}
