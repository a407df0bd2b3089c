package dev.garrison.runner.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.gson.JsonPrimitive;
import dev.garrison.runner.Main;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds an option as a contributor would: one declaration. It has a JVM of its own for that. */
@Tag("process")
@Tag("long")
class TrialOptionTest {
  @Test
  void itIsRefusedAndRecorded(@TempDir Path dir) throws Exception {
    Outcome outcome = Outcome.of(OwnJvm.brief(Trial.class, dir.resolve("run").toString()));
    assertEquals(0, outcome.status(), outcome::err);
  }

  static final class Trial {
    private static final RunOption<Integer> SEEDLINGS =
        HostFlags.DEVICES
            .integer("seedlings", "K", 0, "plants to raise")
            .orElse(0)
            .in(Scope.RESULT)
            .refusedWith(Circumstance.REAL_SITES, "sites raise their own; leave it out")
            .recorded(Recorded.UNLESS_DEFAULT);

    private Trial() {}

    public static void main(String[] folder) throws Exception {
      Path dir = Path.of(folder[0]);
      assertSays(
          "error: --seedlings: sites raise their own", dir, "--seedlings 3 --schema s --sites fed");
      assertTrue(Circumstance.REAL_SITES.refused().anyMatch(SEEDLINGS::equals));

      assertSays("result: step=1", dir, "--dataset blobs --seed 7 --seedlings 3");

      assertEquals(new JsonPrimitive(3), SavedRun.read(dir).identity().json().get("seedlings"));
      assertSays(
          "--seedlings: 3 in the checkpoint of step 1, none now", dir, "--dataset blobs --seed 7");
    }

    private static void assertSays(String expected, Path dir, String options) {
      String line = options + " --model logistic --aggregator average --nb-workers 2 --max-step 1";
      String[] words =
          Stream.concat(Splitter.on(' ').splitToStream(line), Stream.of("--checkpoint-dir=" + dir))
              .toArray(String[]::new);
      Outcome outcome = Outcome.of(() -> Main.run(new StopSignal(), words));
      String said = outcome.out() + outcome.err();
      assertTrue(said.contains(expected), said);
    }
  }
}
