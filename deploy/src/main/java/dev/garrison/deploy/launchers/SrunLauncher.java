package dev.garrison.deploy.launchers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.SlurmNodeList;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Starts each node as a step of the Slurm job that this process is in. Needs Slurm 20.11. */
@Plugin(name = "srun", summary = "as steps of this Slurm job")
public final class SrunLauncher extends EngineLauncher {
  private final Map<String, String> environment;

  /**
   * @throws UserException if there is no such program
   */
  public SrunLauncher(
      @Arg(name = "command", value = "srun", help = "srun and options for it") String command) {
    this(command, System.getenv());
  }

  SrunLauncher(String command, Map<String, String> environment) {
    super(command, "start this on a machine of a Slurm cluster");
    this.environment = environment;
  }

  @Override
  public void check(ImmutableMap<TaskId, HostAndPort> nodes) {
    if (!environment.containsKey("SLURM_JOB_ID")) {
      throw new UserException(
          "SLURM_JOB_ID is not set; start this inside a job, with salloc or sbatch");
    }
  }

  /** A step has the job's generic resources unless it asks for others. */
  @Override
  ImmutableList<String> on(TaskId task, String host) {
    List<String> options =
        new ArrayList<>(
            List.of(
                "--quiet",
                "--overlap",
                "--nodes=1",
                "--ntasks=1",
                "--ntasks-per-node=1",
                "--nodelist=" + host,
                "--mem=0",
                "--job-name=" + task));
    String suffix = "";
    for (int group = 0; environment.containsKey("SLURM_JOB_NODELIST_HET_GROUP_" + group); group++) {
      if (SlurmNodeList.expand(environment.get("SLURM_JOB_NODELIST_HET_GROUP_" + group))
          .contains(host)) {
        suffix = "_HET_GROUP_" + group;
        options.add("--het-group=" + group);
        break;
      }
    }
    String cpus = environment.get("SLURM_CPUS_PER_TASK" + suffix);
    options.add(cpus == null ? "--whole" : "--cpus-per-task=" + cpus);
    // The user's options come last, and win
    List<String> all = new ArrayList<>(with());
    all.addAll(1, options);
    return ImmutableList.copyOf(all);
  }

  @Override
  public boolean sharesFolders() {
    return true;
  }
}
