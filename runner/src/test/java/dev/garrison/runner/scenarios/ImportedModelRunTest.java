package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.garrison.cluster.NodeProcess;
import dev.garrison.experiments.imported.SavedModels;
import dev.garrison.experiments.imported.SoftmaxFunctions;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A SavedModel trains in one process, and on a node that gets it from the parameter server. */
@Tag("process")
@Tag("gate")
class ImportedModelRunTest {
  @TempDir private Path folder;

  @Test
  void aNodeWithoutTheFileHasTheBitsOfOneProcess() throws IOException, InterruptedException {
    SoftmaxFunctions softmax = new SoftmaxFunctions(20, 2);
    SavedModels.write(folder.resolve("model"), List.of(softmax::gradient, softmax::evaluate));
    Map<String, float[]> here = train("here");
    try (NodeProcess node = NodeProcess.start(0, Optional.empty(), folder)) {
      String cluster =
          "{\"ps\": [\"127.0.0.1:7000\"], \"workers\": [\"127.0.0.1:%d\"]}".formatted(node.port());
      Map<String, float[]> there =
          train("there", "--server", cluster, "--insecure", "--no-wait", "--step-timeout", "none");
      assertEquals(here.keySet(), there.keySet());
      here.forEach((name, values) -> assertArrayEquals(values, there.get(name), name));
    }
  }

  @Test
  void itsScoresAgreeWithItsPredictions() throws IOException {
    SoftmaxFunctions softmax = new SoftmaxFunctions(20, 2);
    SavedModels.write(folder.resolve("model"), List.of(softmax::gradient, softmax::evaluate));
    Path file = folder.resolve("predictions.csv");
    train("run", "--predictions", file.toString());
    Map<String, Double> recalls =
        Files.readAllLines(file).stream()
            .skip(1)
            .map(Splitter.on(',')::splitToList)
            .collect(
                Collectors.groupingBy(
                    row -> row.get(1),
                    Collectors.averagingInt(row -> row.get(1).equals(row.get(2)) ? 1 : 0)));
    Map<String, Double> scores =
        Iterables.getLast(EvaluationFile.read(folder.resolve("run/eval"))).metrics();
    assertEquals((recalls.get("0") + recalls.get("1")) / 2, scores.get("balanced-accuracy"), 1e-9);
    assertTrue(scores.get("auc") > 0.7, scores.toString());
  }

  /** As this process sees it; from the node's folder it leads elsewhere. */
  private static Path relative(Path path) {
    return Path.of("").toAbsolutePath().relativize(path);
  }

  private Map<String, float[]> train(String name, String... more) throws IOException {
    Path dir = folder.resolve(name);
    List<String> words =
        new ArrayList<>(
            List.of(
                "--experiment",
                "saved-model,path:" + relative(folder.resolve("model")) + ",data:logreg",
                "--checkpoint-dir",
                dir.toString()));
    words.addAll(
        List.of(
            ("--aggregator median --nb-workers 5 --nb-decl-byz-workers 1 --nb-real-byz-workers 1"
                    + " --attack reverse --learning-rate-args initial-rate:0.1 --max-step 100"
                    + " --no-progress")
                .split(" ")));
    words.addAll(List.of(more));
    Outcome outcome = Runs.run(words);
    assertEquals(0, outcome.status(), outcome.err());
    assertEquals(100, outcome.result("step"));
    return RunFiles.vectors(dir);
  }
}
