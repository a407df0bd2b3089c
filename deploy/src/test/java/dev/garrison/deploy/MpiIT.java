package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.QuickCases;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MpiIT extends EngineSuite {
  private static String mpirun(String kind) {
    Engines.assume("mpirun." + kind);
    return "mpirun." + kind + (kind.equals("openmpi") ? " --oversubscribe --bind-to none" : "");
  }

  @ParameterizedTest
  @CsvSource({"openmpi, ''", "mpich, ''", "mpich, --MPI"})
  @QuickCases(3)
  void oneCommandForAllRanksGivesTheSameBits(String kind, String transport) throws Exception {
    String said =
        assertSameBits(mpirun(kind) + " -np 3 BIN/garrison-task " + transport + " " + THIRTY);
    assertEquals(!transport.isEmpty(), said.contains("a rank that dies ends the whole job"), said);
  }

  @Test
  @Tag("long")
  void theDeployersJobGivesTheSameBits() throws Exception {
    mpirun("openmpi");
    assertSameBits(
        deploy(2, 3) + "--MPI --launcher mpirun,command:mpirun.openmpi --runner '" + THIRTY + "'");
  }

  /** With the options of AggregaThor's README. */
  @Test
  @Tag("long")
  void aJobOutlivesARankAndEndsWithItsDeployer() throws Exception {
    mpirun("openmpi");
    Files.write(
        folder.resolve("cluster.json"),
        List.of(
            "{\"ps\":[\"127.0.0.1:1\"],\"workers\":[\"127.0.0.1:2\",\"127.0.0.1:3\",\"127.0.0.1:4\"]}"));
    RunningProgram job =
        start(
            deploy(2, 3, 4)
                + "--MPI --UDP 1 --launcher mpirun,command:mpirun.openmpi --runner '"
                + ENDLESS
                + " --ev-job-name ps --no-wait --MPI --server @cluster.json'");
    job.await("the workers of a rank that dies are missing");
    awaitStep("run", true);
    kill(3);
    awaitStep("run", false);
    job.terminate();
    assertEquals(143, job.status(), job::text);
    assertEndedInOrder("run");
  }

  @ParameterizedTest
  @CsvSource({"openmpi, ''", "mpich, ''", "openmpi, --MPI", "mpich, --MPI"})
  @Tag("long")
  void theRunIsSavedWhenMpirunAborts(String kind, String transport) throws Exception {
    RunningProgram job =
        start(mpirun(kind) + " -np 3 BIN/garrison-task " + transport + " " + ENDLESS);
    awaitStep("run", true);
    assertNoSecretShows(job.text());
    kill(2);
    assertNotEquals(0, job.status());
    assertEndedInOrder("run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"openmpi", "mpich"})
  @Tag("long")
  void aNodeWithAnMpirunOfItsOwnComesBack(String kind) throws Throwable {
    mpirun(kind);
    RunningProgram job =
        start(
            deploy(0, 0, 0)
                + "--launcher mpirun,command:mpirun."
                + kind
                + " --runner '"
                + ENDLESS
                + "'");
    job.await("cluster is up");
    awaitLossAndReturn("run", () -> processes("NodeMain").get(0).destroyForcibly());
    job.terminate();
    assertEquals(143, job.status(), job::text);
    assertEndedInOrder("run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--launcher mpirun", "--MPI"})
  @Tag("long")
  void openMpi5OnThePathGivesTheSameBits(String how) throws Exception {
    variables.put("PATH", Engines.installed("openmpi-5/bin") + ":" + System.getenv("PATH"));
    variables.put("OMPI_MCA_btl", "self,sm");
    assertSameBits(deploy(FreePorts.take(1)) + how + " --runner '" + THIRTY + "'");
  }

  private void kill(int rank) {
    processes("TaskMain").stream()
        .filter(process -> proc(process, "environ").contains("_RANK=" + rank + "\0"))
        .findFirst()
        .orElseThrow()
        .destroyForcibly();
  }
}
