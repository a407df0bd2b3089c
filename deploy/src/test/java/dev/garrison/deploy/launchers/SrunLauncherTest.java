package dev.garrison.deploy.launchers;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.UserException;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
                "8"));
    assertTrue(
        srun.byHand(TaskId.CLIENT, "g2")
            .endsWith("--het-group=1 --cpus-per-task=8 --gres=gpu:1 hostname"));
    assertTrue(srun.byHand(TaskId.CLIENT, "a").contains("--het-group=0 --whole"));
    assertThrows(UserException.class, () -> srun.check(ImmutableMap.of()));
  }
}
