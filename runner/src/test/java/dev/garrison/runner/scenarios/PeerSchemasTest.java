package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two peers, each with a table of its own in which the colours appear in another order. */
@Timeout(600)
class PeerSchemasTest {
  @TempDir private Path folder;

  private List<Future<RunResult>> train(String arguments) throws IOException, InterruptedException {
    int[] ports = FreePorts.take(2);
    List<Callable<RunResult>> nodes = new ArrayList<>();
    for (String rows : List.of("red,yes\nblue,no\n", "blue,no\nred,yes\n")) {
      Path file =
          Files.writeString(
              folder.resolve(nodes.size() + ".csv"), "colour,label\n" + rows.repeat(50));
      RunConfig config =
          RunConfig.builder()
              .experiment("csv,file:" + file + "," + arguments)
              .option("trainer", "peer-to-peer,graph:complete")
              .option(
                  "peers",
                  "{\"peers\":[\"127.0.0.1:%d\",\"127.0.0.1:%d\"]}".formatted(ports[0], ports[1]))
              .option("node", "" + nodes.size())
              .option("insecure")
              .option("learning-rate", "0.5")
              .option("max-step", "20")
              .runDir(folder.resolve("run" + nodes.size()))
              .quiet()
              .build();
      nodes.add(() -> Training.run(config));
    }
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try {
      return threads.invokeAll(nodes);
    } finally {
      threads.shutdown();
    }
  }

  @Test
  void bothRefuseSchemasThatDiffer() throws Exception {
    for (Future<RunResult> node : train("label:label")) {
      Throwable cause = assertThrows(ExecutionException.class, node::get).getCause();
      assertEquals(UserException.class, cause.getClass());
      assertTrue(
          cause.getMessage().matches("every neighbour has another schema.*schema:FILE"),
          cause::toString);
    }
  }

  @Test
  @Tag("gate")
  void oneSchemaGivesOneModelOfAllRowsOfBothFiles() throws Exception {
    Path schema =
        Files.writeString(
            folder.resolve("schema.json"),
            """
            {"format": 1, "inputs": "table",
             "columns": [{"name": "colour", "kind": "category", "categories": ["blue", "red"]}],
             "label": {"name": "label", "kind": "class", "classes": ["no", "yes"]}}
            """);
    for (Future<RunResult> node : train("schema:" + schema)) {
      assertEquals(1, node.get().evaluation().accuracy().getAsDouble());
    }
    SavedRun stored = SavedRun.read(folder.resolve("run0"));
    assertEquals(
        "all-examples",
        stored
            .identity()
            .json()
            .getAsJsonObject("experiment")
            .getAsJsonObject("args")
            .get("partition")
            .getAsString());
  }
}
