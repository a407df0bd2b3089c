package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import dev.garrison.runner.Main;
import dev.garrison.runner.internal.SavedRun;
import dev.garrison.tools.replay.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs that were stored before the argument {@code clip} existed keep sending unclipped rows. */
@Tag("gate")
class StoredSteeredRunTest {
  private static final String COMMAND =
      "--experiment blobs --model jvm-logistic --nb-workers 5 --f 1 --pre-aggregators clipping,threshold:0.01 --aggregator caf --max-step 2 --nb-real-byz-workers 1 --attack ascent";

  @TempDir private Path folder;

  @Test
  void onlyNewRunsClip() throws IOException {
    assertEquals("true", clipAfter(COMMAND, "new"));

    assertEquals("false", clipAfter(COMMAND + ",clip:false", "old"));
    Path json = folder.resolve("old/run.json");
    Files.writeString(
        json, Files.readString(json).replaceAll(",clip:false|,\\s*\"clip\": \"false\"", ""));

    run(0, Replay.class, folder.resolve("old"), "--verify", "..");
    assertEquals("false", clipAfter(COMMAND, "old"));
  }

  private String clipAfter(String command, String name) {
    Path dir = folder.resolve(name);
    run(
        0,
        Main.class,
        Splitter.on(' ').splitToList(command + " --checkpoint-dir " + dir).toArray());
    return SavedRun.read(dir)
        .identity()
        .getAsJsonObject("attack")
        .getAsJsonObject("args")
        .get("clip")
        .getAsString();
  }
}
