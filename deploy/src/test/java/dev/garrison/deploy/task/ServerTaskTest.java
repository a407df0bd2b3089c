package dev.garrison.deploy.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.OptionValues;
import dev.garrison.runner.trainers.StopSignal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerTaskTest {
  @ParameterizedTest
  @CsvSource({"GARRISON_RANK, true, 143", "SLURM_PROCID, false, 0"})
  void aStoppedJobFailsAndKeepsItsFolderWhereRanksAreReplaced(
      String rank, boolean kept, int nodeStatus, @TempDir Path folder) throws Exception {
    OptionValues options = OptionValues.none().with("rendezvous", folder);
    TaskRequest server = TaskRequest.read(options, Map.of(rank, "0", "GARRISON_SIZE", "2"));
    StopSignal stop = new StopSignal();
    stop.ask();
    assertEquals(143, new ServerTask(server, stop).run());
    assertEquals(kept, Files.exists(server.meeting().orElseThrow().resolve(Rendezvous.LEASE)));
    assertEquals(
        nodeStatus,
        new NodeTask(TaskRequest.read(options, Map.of(rank, "1", "GARRISON_SIZE", "2")), stop)
            .run());
  }
}
