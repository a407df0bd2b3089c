package dev.garrison.core;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads where Slurm has put the tasks of this step, or else of this job. */
final class SlurmTasks {
  private static final Pattern COUNT = Pattern.compile("([0-9]{1,4})(?:\\(x([0-9]{1,5})\\))?");

  private SlurmTasks() {}

  /**
   * The host of each task, host after host; of a heterogeneous job, group after group.
   *
   * @throws UserException outside a job, or if the variables contradict each other
   */
  static List<String> hosts(Map<String, String> environment) {
    // The shell of salloc is a step of one task, which stands for the job
    if (environment.containsKey("SLURM_STEP_NODELIST")
        && !"1".equals(environment.get("SLURM_STEP_NUM_TASKS"))) {
      return hosts(
          environment.get("SLURM_STEP_NODELIST"),
          Optional.ofNullable(environment.get("SLURM_STEP_TASKS_PER_NODE")));
    }
    List<String> all = new ArrayList<>();
    for (int group = 0; environment.containsKey("SLURM_JOB_NODELIST_HET_GROUP_" + group); group++) {
      all.addAll(ofJob(environment, "_HET_GROUP_" + group));
    }
    if (all.isEmpty() && !environment.containsKey("SLURM_JOB_NODELIST")) {
      throw new UserException(
          "cluster specification: slurm: SLURM_JOB_NODELIST is not set; start this inside a job,"
              + " with salloc or sbatch");
    }
    return all.isEmpty() ? ofJob(environment, "") : all;
  }

  private static List<String> ofJob(Map<String, String> environment, String suffix) {
    // Where nobody asked for tasks, Slurm counts one for each processor
    boolean asked =
        !environment.containsKey("SLURM_STEP_NODELIST")
            && (environment.containsKey("SLURM_NTASKS" + suffix)
                || environment.containsKey("SLURM_NTASKS_PER_NODE" + suffix));
    return hosts(
        environment.get("SLURM_JOB_NODELIST" + suffix),
        Optional.ofNullable(asked ? environment.get("SLURM_TASKS_PER_NODE" + suffix) : null));
  }

  private static List<String> hosts(String list, Optional<String> tasks) {
    List<String> hosts = SlurmNodeList.expand(list);
    if (tasks.isEmpty()) {
      return hosts;
    }
    List<Integer> counts = new ArrayList<>();
    for (String part : Splitter.on(',').split(tasks.get())) {
      Matcher count = COUNT.matcher(part);
      if (!count.matches()) {
        throw unreadable(list, tasks.get());
      }
      counts.addAll(
          Collections.nCopies(
              count.group(2) == null ? 1 : Integer.parseInt(count.group(2)),
              Integer.valueOf(count.group(1))));
    }
    if (counts.size() != hosts.size()) {
      throw unreadable(list, tasks.get());
    }
    return IntStream.range(0, hosts.size())
        .boxed()
        .flatMap(k -> Collections.nCopies(counts.get(k), hosts.get(k)).stream())
        .toList();
  }

  private static UserException unreadable(String list, String tasks) {
    return new UserException(
        "cluster specification: slurm: expected tasks like 3(x2),1 for each of %s, got \"%s\""
            .formatted(list, tasks));
  }
}
