package dev.garrison.deploy.launchers;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.slurm.SlurmJob;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SrunLauncherTest {
  @Test
  void aStepHasTheProcessorsOfItsGroupAndTheUsersOptionsLast() {
    Launcher srun =
        new SrunLauncher(
            "true --gres=gpu:1",
            Map.of(
                "SLURM_JOB_NODELIST_HET_GROUP_0",
                "a",
                "SLURM_JOB_NODELIST_HET_GROUP_1",
                "g[1-2]",
                "SLURM_CPUS_PER_TASK_HET_GROUP_1",
                "8"),
            SlurmJob.current());
    assertTrue(
        srun.byHand(TaskId.CLIENT, "g2")
            .endsWith("--het-group=1 --cpus-per-task=8 --gres=gpu:1 hostname"));
    assertTrue(srun.byHand(TaskId.CLIENT, "a").contains("--het-group=0 --whole"));
    assertThrows(UserException.class, () -> srun.check(ImmutableMap.of()));
  }

  @Test
  void aStepGetsItsMachinesShareOfTheGpus(@TempDir Path folder) throws IOException {
    Map<String, String> job =
        Map.of("SLURM_JOB_ID", "1", "SLURM_GPUS", "5", "SLURM_NTASKS_PER_GPU", "1");
    Path scontrol = folder.resolve("scontrol");
    Launcher srun = new SrunLauncher("true", job, new SlurmJob(job, scontrol.toString()));
    ImmutableMap<TaskId, HostAndPort> nodes =
        ImmutableMap.of(TaskId.CLIENT, HostAndPort.fromHost("a"));
    assertTrue(
        assertThrows(UserException.class, () -> srun.check(nodes))
            .getMessage()
            .endsWith("--gpus-per-node"));
    Files.writeString(scontrol, "#!/bin/sh\necho ' Nodes=a CPU_IDs=0 Mem=0 GRES=gpu:2(IDX:0-1)'");
    assertTrue(scontrol.toFile().setExecutable(true));
    String step = srun.byHand(TaskId.CLIENT, "a");
    assertTrue(step.matches("env -u SLURM_NTASKS_PER_GPU .* --gpus=2 hostname"), step);
  }
}
