package dev.garrison.cluster.slurm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlurmJobTest {
  @TempDir private Path folder;

  private SlurmJob job(String answer, int status) throws IOException {
    Path scontrol =
        Files.writeString(
            folder.resolve("scontrol"), "#!/bin/sh\necho '" + answer + "'; exit " + status);
    assertTrue(scontrol.toFile().setExecutable(true));
    return new SlurmJob(
        Map.of("SLURM_JOB_ID", "7", "SLURM_JOB_NODELIST", "n[1-5]"), scontrol.toString());
  }

  @Test
  void nodeNamesAndHostNamesLeadToTheAddress() throws IOException {
    SlurmJob job = job("NodeName=n1 Arch=x86_64 NodeAddr=127.0.0.5 NodeHostName=first Port=1", 0);
    assertEquals("127.0.0.5:80", job.address(HostAndPort.fromParts("n1", 80)).toString());
    assertEquals("127.0.0.5", job.address("first"));
    assertEquals("other", job.address("other"));
  }

  @Test
  void gpusOfAllTypesAreCountedPerNode() throws IOException {
    SlurmJob job =
        job(
            """
            NumNodes=5 NumCPUs=5
              Nodes=n[1-2] CPU_IDs=0 Mem=0 GRES=gpu:2(IDX:0-1)
              Nodes=n3 CPU_IDs=0 Mem=0 GRES=gpu:2080:1(IDX:0),gpu:a100:2(IDX:1,3),nic:1(IDX:0)
              Nodes=n4 CPU_IDs=0 Mem=0 GRES=gpu(CNT:4)
              Nodes=n5 CPU_IDs=0 Mem=0 GRES=
            """,
            0);
    assertEquals(List.of(2, 3, 4, 0), Stream.of("n2", "n3", "n4", "n5").map(job::gpus).toList());
  }

  @Test
  void withoutAnAnswerANameStaysAndSlurmIsAskedAgain() throws IOException {
    SlurmJob job = job("down", 1);
    assertEquals("n1", job.address("n1"));
    assertEquals(
        "scontrol: down",
        assertThrows(UncheckedIOException.class, () -> job.gpus("n1")).getMessage());
    job("NodeName=n1 NodeAddr=127.0.0.5 NodeHostName=first", 0);
    assertEquals("127.0.0.5", job.address("n1"));
  }
}
