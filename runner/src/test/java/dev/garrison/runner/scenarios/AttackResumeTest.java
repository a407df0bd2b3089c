package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every trainer keeps a colluding attack's memory in its checkpoints. */
@Tag("gate")
class AttackResumeTest {
  private static final String RUN =
      "--experiment blobs,features:4,model:logistic --seed 4 --no-progress --evaluation-delta -1"
          + " --nb-workers 9 --f 2 --nb-real-byz-workers 2 ";
  private static final String PEERS = "--lr 0.001 --trainer peer-to-peer,graph:double-ring";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--attack mimic --lr 0.001 --aggregator median --participation 6 --round-f 2",
        "--attack influence --lr 0.001 --aggregator median",
        "--attack drift --lr 0.001 --aggregator foolsgold",
        "--attack resonance --lr 0.001 --aggregator anchored --participation 6 --round-f 2",
        "--attack resonance --lr 0.001 --aggregator anchored,clamp:false --codec rand-k,ratio:0.5",
        "--attack optimal-empire --lr 0.001 --aggregator foolsgold",
        "--attack mimic " + PEERS + ",algorithm:gossip",
        "--attack ascent " + PEERS + ",algorithm:(robust,rule:median)",
        "--attack mimic --lr 0.001 --aggregator median --trainer replicated-servers"
      })
  void aResumedRunHasTheSameBits(String options) throws IOException {
    Map<String, float[]> whole = train("whole", options, 9);
    train("parts", options, 4);
    Map<String, float[]> resumed = train("parts", options, 9);
    assertEquals(whole.keySet(), resumed.keySet());
    whole.forEach((name, values) -> assertArrayEquals(values, resumed.get(name), name));
    assertTrue(whole.keySet().stream().anyMatch(name -> name.startsWith("attack/")));
  }

  private Map<String, float[]> train(String name, String options, int steps) throws IOException {
    Path dir = folder.resolve(name);
    String command = RUN + options + " --until-step " + steps + " --checkpoint-dir " + dir;
    Outcome outcome = Runs.run(List.of(command.split(" ")));
    assertEquals(0, outcome.status(), outcome.err());
    return RunFiles.vectors(dir);
  }
}
