package dev.garrison.deploy.launchers;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.slurm.SlurmJob;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.SlurmNodeList;
import dev.garrison.core.UserException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Starts each node as a step of the Slurm job that this process is in. Needs Slurm 20.11, or 22.05
 * for nodes that share GPUs.
 */
@Plugin(name = "srun", summary = "as steps of this Slurm job")
public final class SrunLauncher extends EngineLauncher {
  private final Map<String, String> environment;
  private final SlurmJob job;

  /**
   * @throws UserException if there is no such program
   */
  public SrunLauncher(
      @Arg(name = "command", value = "srun", help = "srun and options for it") String command) {
    this(command, System.getenv(), SlurmJob.current());
  }

  SrunLauncher(String command, Map<String, String> environment, SlurmJob job) {
    super(command, "start this on a machine of a Slurm cluster");
    this.environment = environment;
    this.job = job;
  }

  @Override
  public void check(ImmutableMap<TaskId, HostAndPort> nodes) {
    if (!environment.containsKey("SLURM_JOB_ID")) {
      throw new UserException(
          "SLURM_JOB_ID is not set; start this inside a job, with salloc or sbatch");
    }
    try {
      nodes.values().forEach(node -> gpus(node.getHost()));
    } catch (UncheckedIOException e) {
      throw new UserException(
          "the job's GPUs cannot be located (%s); request them with --gpus-per-node"
              .formatted(e.getMessage()),
          e);
    }
  }

  /** A step inherits a total of GPUs, and would want all of them on its one machine. */
  private Optional<String> gpus(String host) {
    boolean total =
        environment.keySet().stream()
            .anyMatch(name -> name.matches("SLURM_(GPUS|NTASKS_PER_GPU)(_HET_GROUP_[0-9]+)?"));
    return total ? Optional.of("--gpus=" + job.gpus(host)) : Optional.empty();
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
    gpus(host).ifPresent(options::add);
    // The user's options come last, and win
    List<String> all = new ArrayList<>(with());
    all.addAll(1, options);
    if (environment.containsKey("SLURM_NTASKS_PER_GPU")) {
      // No option overrides these, and srun refuses them beside --ntasks-per-node
      all.addAll(0, List.of("env", "-u", "SLURM_NTASKS_PER_GPU", "-u", "SLURM_NTASKS_PER_TRES"));
    }
    return ImmutableList.copyOf(all);
  }

  @Override
  public boolean sharesFolders() {
    return true;
  }
}
