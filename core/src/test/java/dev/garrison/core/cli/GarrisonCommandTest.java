package dev.garrison.core.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real scripts, reached through a link, with a launcher that prints its arguments. */
class GarrisonCommandTest {
  @TempDir Path dir;

  @BeforeEach
  void install() throws IOException {
    Path bin = Files.createDirectories(dir.resolve("my garrison/bin"));
    for (Path script : MoreFiles.listFiles(Path.of("../bin"))) {
      Files.copy(script, bin.resolve(script.getFileName()));
    }
    Files.writeString(
        bin.resolve("launch"), "printf '%s|' \"$@\"; printf '\\n  --of-%s\\n' \"$1\"; exit 7");
    Files.createSymbolicLink(dir.resolve("garrison"), Path.of("my garrison/bin/garrison"));
  }

  @Test
  @Tag("gate")
  void theOverviewNamesEveryProgramAndEachVerbStartsIt() throws Exception {
    Outcome overview = run("garrison");
    assertEquals(0, overview.status());
    for (Path script : MoreFiles.listFiles(Path.of("../bin"))) {
      String name = script.getFileName().toString();
      if (!name.matches("garrison|launch|build|share-classes|jvm|studies")) {
        String verb = name.replace("runner", "train").replace("garrison-", "");
        assertTrue(overview.out().contains("\n  " + verb + " "), verb);
        Outcome direct = run("my*/bin/" + name + " --help");
        assertEquals(direct, run("garrison help " + verb));
      }
    }
  }

  @Test
  void passesArgumentsAndStatusOn() throws Exception {
    Outcome outcome = run("garrison predict 'a b' '' '*'");
    assertEquals(7, outcome.status());
    assertTrue(
        outcome.out().startsWith("tools|dev.garrison.tools.predict.Predict|a b||*|\n"),
        outcome.out());
  }

  @Test
  void refusesOtherWords() throws Exception {
    assertEquals(
        "error: unknown verb \"eval\"; did you mean evaluate?\n", run("garrison eval").err());
    for (String word : List.of("launch", "../bin/data", "'*'", "--seed")) {
      Outcome outcome = run("garrison " + word);
      assertEquals(2, outcome.status(), word);
      assertEquals(1, outcome.err().lines().count(), word);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "garrison rep, replay reproduce",
    "garrison help tr, train",
    "garrison train --o, --of-runner",
    "garrison predict run --o, --of-tools",
    "bin/deploy --o, --of-deploy --of-runner",
    "garrison completion z, zsh"
  })
  void completes(String typed, String offered) throws Exception {
    assertEquals(
        offered + "\n",
        run("eval \"$(garrison completion bash)\"; complete -p garrison >&2 || exit; COMP_WORDS=("
                + typed
                + "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _garrison; echo \"${COMPREPLY[@]}\"")
            .out());
  }

  private Outcome run(String command) throws Exception {
    return Outcome.of(
        new ProcessBuilder("bash", "-c", "PATH=$PWD:$PATH; " + command).directory(dir.toFile()));
  }
}
