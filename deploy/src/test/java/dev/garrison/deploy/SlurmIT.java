package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A real Slurm of four nodes, whose names are no host names. Two device files stand in for GPUs.
 */
class SlurmIT extends EngineSuite {
  @BeforeEach
  void startSlurm() throws Exception {
    Engines.assume("slurmctld", "slurmd", "munged", "sbatch");
    assumeTrue(System.getProperty("user.name").equals("root"), "Slurm's daemons need root");
    int[] ports = FreePorts.take(5);
    StringBuilder conf =
        new StringBuilder(
            """
            ClusterName=test
            GresTypes=gpu
            SlurmctldHost=localhost(127.0.0.1)
            SlurmctldPort=%2$d
            AuthInfo=socket=%1$s/munge.socket,cred_expire=5
            StateSaveLocation=%1$s/state
            SlurmdSpoolDir=%1$s/spool-%%n
            SlurmctldPidFile=%1$s/controller.pid
            SlurmdPidFile=%1$s/%%n.pid
            SlurmctldLogFile=%1$s/controller.log
            SlurmdLogFile=%1$s/%%n.log
            ProctrackType=proctrack/linuxproc
            SelectType=select/cons_tres
            SelectTypeParameters=CR_CPU
            SchedulerParameters=sched_interval=1,batch_sched_delay=0
            SlurmdParameters=config_overrides
            CommunicationParameters=NoInAddrAny,NoCtldInAddrAny
            PartitionName=all Nodes=ALL Default=YES
            """
                .formatted(folder, ports[0]));
    for (int k = 1; k <= 4; k++) {
      conf.append(
          "NodeName=n%d NodeHostname=localhost NodeAddr=127.0.0.1 Port=%d CPUs=2 Gres=gpu:2%n"
              .formatted(k, ports[k]));
    }
    variables.put("SLURM_CONF", Files.writeString(folder.resolve("slurm.conf"), conf).toString());
    Files.writeString(
        folder.resolve("gres.conf"), "Name=gpu File=/dev/null\nName=gpu File=/dev/zero\n");
    Files.writeString(folder.resolve("munge.key"), UUID.randomUUID().toString());
    run(
        "munged --force --socket=$PWD/munge.socket --key-file=$PWD/munge.key --pid-file=$PWD/munge.pid --log-file=$PWD/munge.log --seed-file=$PWD/munge.seed");
    run("slurmctld");
    for (int k = 1; k <= 4; k++) {
      run("slurmd -N n%d".formatted(k));
    }
  }

  @Test
  void oneCommandForAllRanksGivesTheSameBits() throws Exception {
    assertSameBits("srun -N 2 -n 3 BIN/garrison-task " + THIRTY);
  }

  @Test
  @Tag("long")
  void aHeterogeneousJobGivesTheSameBits() throws Exception {
    assertSameBits(
        "salloc -N 1 : -N 1 -n 2 -c 1 BIN/deploy --cluster slurm:0 --deploy --id ps:0 --omit --runner '"
            + THIRTY
            + "'");
  }

  @Test
  @Tag("long")
  void theExampleOutlivesAStepAndItsTimeAndSavesWhenItIsCancelled() throws Throwable {
    String job =
        run("sbatch --parsable $GARRISON_HOME/examples/slurm/train.sbatch 10000000 " + LIGHT);
    String run = "runs/slurm-" + job;
    awaitLossAndReturn(run, () -> run("scancel " + job + ".1"));
    assertNoSecretShows(run("scontrol show job " + job));
    run("scancel --batch --signal=USR1 " + job);
    assertEndedInOrder(run);
    int before = steps(run).size();
    until("the job goes on", () -> steps(run).size() > before);
    run("scancel " + job);
    assertEndedInOrder(run);
    String log = Files.readString(folder.resolve("slurm-" + job + ".out"));
    assertTrue(log.contains("resuming from the checkpoint of step " + before), log);
    assertFalse(log.contains("sending the distribution"), log);
  }

  @Test
  @Tag("long")
  void anArrayMakesASweepAndEndsWithIt() throws Exception {
    assertTrue(run(sweep(3) + "--on slurm --processes 1").contains("2 of 2 runs are done"));
    RunningProgram endless = start(sweep(99_999_999) + "--on slurm");
    sweepWorker();
    endless.terminate();
    assertEquals(130, endless.status(), endless::text);
    assertNothingIsLeft();
  }

  @ParameterizedTest
  @ValueSource(strings = {"top10%users", "a\\b%j"})
  @Tag("long")
  void aSweepsFolderIsNoPatternOfFileNames(String name) throws Exception {
    String sweep = sweep(1) + "--on slurm --processes 1";
    Path inner = Files.createDirectory(folder.resolve(name));
    Files.copy(folder.resolve("grid.json"), inner.resolve("grid.json"));
    String said = run("env -C '" + name + "' " + sweep);
    assertTrue(said.contains("2 of 2 runs are done"), said);
  }

  @ParameterizedTest
  @CsvSource({"--gpus=3, 1", "--gpus=4 --ntasks-per-gpu=1, 2"})
  @Tag("long")
  void aStepSeesItsMachinesShareOfTheGpus(String request, int least) throws Exception {
    // Each of the launcher's steps runs once more, with another command in place of the shell
    Files.writeString(
        folder.resolve("srun"),
        "#!/bin/bash\nsrun \"${@:1:$#-2}\" printenv SLURM_GPUS_ON_NODE </dev/null >>gpus; exec srun \"$@\"");
    run("chmod +x srun");
    run(
        "salloc -N 2 "
            + request
            + " BIN/deploy --doctor --cluster slurm:0 --launcher srun,command:./srun");
    assertEquals(
        Set.copyOf(List.of("" + least, "2")),
        Set.copyOf(Files.readAllLines(folder.resolve("gpus"))));
  }
}
