package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.RunConfigBuilder;
import dev.garrison.runner.weights.StoredModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitFromTest {
  @TempDir Path folder;

  private RunConfigBuilder run(String name) {
    return RunConfig.builder()
        .experiment("blobs")
        .aggregator("average")
        .workers(1)
        .steps(2)
        .learningRate("fixed,initial-rate:0.1")
        .evaluateEvery(-1)
        .quiet()
        .runDir(folder.resolve(name));
  }

  /** Too small a rate to change a weight. */
  private RunConfigBuilder frozen(String source) {
    return run("none")
        .withoutFiles()
        .seed(0)
        .steps(1)
        .learningRate("fixed,initial-rate:1e-30")
        .initFrom(folder.resolve(source));
  }

  private static String refusal(RunConfigBuilder run) {
    return assertThrows(UserException.class, () -> Training.run(run.build())).getMessage();
  }

  @Test
  @Tag("gate")
  void startsFromARunOrItsExportAndResumesWithoutThem() throws IOException {
    Path export = folder.resolve("export");
    RunResult first = Training.run(run("first").option("export-dir", export.toString()).build());
    for (String source : List.of("first", "export")) {
      RunResult second = Training.run(frozen(source).build());
      assertEquals(1, second.step());
      assertEquals(first.evaluation(), second.evaluation());
      String message = refusal(frozen(source).experiment("blobs,model:(mlp,hidden:3)"));
      assertTrue(message.contains("choose the same model"), message);
    }

    Training.run(run("second").initFrom(export).build());
    MoreFiles.deleteRecursively(export, RecursiveDeleteOption.ALLOW_INSECURE);
    assertEquals(4, Training.run(run("second").initFrom(export).build()).step());
    assertTrue(
        Files.readString(folder.resolve("second/run.json"))
            .contains(StoredModel.read(folder.resolve("first"), 1).hash()));
  }

  @Test
  void refusesAFolderWithoutWeightsAndWritesNothing() {
    assertEquals(
        "--init-from: "
            + folder
            + ": neither a run nor an export; name a folder that has run.json or saved_model.pb",
        refusal(run("new").initFrom(folder)));
    assertFalse(Files.exists(folder.resolve("new")));
  }
}
