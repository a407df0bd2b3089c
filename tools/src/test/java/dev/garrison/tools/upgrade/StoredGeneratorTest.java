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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs that were stored before the argument {@code generator} existed keep the JDK's numbers. */
@Tag("gate")
class StoredGeneratorTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "attack | --aggregator median --nb-real-byz-workers 1 --attack gaussian%s",
        "attack | --aggregator median --nb-real-byz-workers 1 --attack noise%s",
        "attack | --trainer peer-to-peer --nb-real-byz-workers 1 --attack neighbours-noise%s",
        "trainer | --trainer peer-to-peer,spread:1%s"
      })
  void onlyNewRunsUseThePortableGenerator(String option, String options) throws IOException {
    String command =
        "--experiment blobs --model jvm-logistic --nb-workers 4 --max-step 1 " + options;
    assertEquals("portable", generatorAfter(command.formatted(""), "new", option));

    assertEquals("jdk", generatorAfter(command.formatted(",generator:jdk"), "old", option));
    Path old = folder.resolve("old");
    Path json = old.resolve("run.json");
    Files.writeString(
        json, Files.readString(json).replaceAll(",generator:jdk|,\\s*\"generator\": \"jdk\"", ""));

    run(0, Replay.class, old, "--verify", "..");
    assertEquals("jdk", generatorAfter("--from " + old, "repeated", option));
    if (option.equals("attack")) {
      assertEquals(
          "jdk", generatorAfter("--from " + old + " --attack-args std:2", "changed", option));
    }
    assertEquals("jdk", generatorAfter(command.formatted(""), "old", option));
  }

  private String generatorAfter(String command, String name, String option) {
    Path dir = folder.resolve(name);
    run(
        0,
        Main.class,
        Splitter.on(' ').splitToList(command + " --checkpoint-dir " + dir).toArray());
    return SavedRun.read(dir)
        .identity()
        .getAsJsonObject(option)
        .getAsJsonObject("args")
        .get("generator")
        .getAsString();
  }
}
