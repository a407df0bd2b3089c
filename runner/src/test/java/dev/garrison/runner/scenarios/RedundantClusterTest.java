package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.cluster.NodeProcess;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What several workers compute of the same batches has the same bits on nodes as in one process.
 */
@Tag("process")
@Tag("long")
class RedundantClusterTest {
  private static NodeProcess one;
  private static NodeProcess two;

  @TempDir private Path folder;

  @BeforeAll
  static void start() throws IOException {
    one = NodeProcess.start(0, Optional.empty());
    two = NodeProcess.start(0, Optional.empty());
  }

  @AfterAll
  static void stop() throws InterruptedException {
    one.close();
    two.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--aggregator median --f 2 --nb-real-byz-workers 2 --attack label-flip",
        "--aggregator median --f 2 --nb-real-byz-workers 2 --attack reverse --attacker-data own",
        "--assignment groups --pre-aggregators vote --aggregator average"
            + " --nb-real-byz-workers 2 --byzantine-ids 0,4 --attack reverse",
        "--assignment cyclic,s:1 --aggregator decode --nb-decl-byz-workers 1"
            + " --nb-real-byz-workers 1 --attack constant",
        "--audit 1 --aggregator average --nb-local-byz-workers 1"
            + " --local-attack bit-flip,probability:0.5"
      })
  @QuickCases(1)
  void nodesHaveTheBitsOfOneProcess(String options) throws IOException {
    Map<String, float[]> here = train("here", options);
    String cluster =
        "{\"ps\":[\"127.0.0.1:7000\"],\"workers\":[\"127.0.0.1:%d\",\"127.0.0.1:%d\"]}"
            .formatted(one.port(), two.port());
    Map<String, float[]> there =
        train("there", options + " --insecure --no-wait --server " + cluster);
    assertEquals(here.keySet(), there.keySet());
    // Audits go to another machine where there is one, so that other computations may err
    here.remove("audit/proven");
    here.forEach((name, values) -> assertArrayEquals(values, there.get(name), name));
  }

  private Map<String, float[]> train(String name, String options) throws IOException {
    Path dir = folder.resolve(name);
    List<String> words =
        new ArrayList<>(
            List.of(
                ("--experiment digits,model:logistic --nb-workers 9 --max-step 10 --no-progress"
                        + " --evaluation-delta -1 --learning-rate-args initial-rate:0.1"
                        + " --checkpoint-dir "
                        + dir)
                    .split(" ")));
    words.addAll(List.of(options.split(" ")));
    Outcome outcome = Runs.run(words);
    assertEquals(0, outcome.status(), outcome.err());
    return RunFiles.vectors(dir);
  }
}
