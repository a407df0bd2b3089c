package dev.garrison.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The robustness study, with a stub that records the commands of its red teams. */
class RobustnessStudyTest {
  @TempDir private Path bin;

  private void stub(String program, String body) throws IOException {
    Path file = Files.writeString(bin.resolve(program), "#!/bin/sh\n" + body + "\n");
    assertTrue(file.toFile().setExecutable(true));
  }

  @Test
  void givesRulesOptionsThatFitAndNamesWhatItSkips() throws Exception {
    stub(
        "redteam",
        """
        echo "$*" >>calls
        for dir; do :; done
        mkdir -p "$dir"
        printf 'head\\nnone,1,0.9\\nzero,1,0.8\\n' >"$dir/redteam-attacks.csv"
        """);
    stub("plot", "echo figure");
    stub(
        "sweep",
        """
        grep -v ^broken "$2" | while IFS='\t' read -r name command; do
          ./$command && echo "$name\tresult:"
        done
        ! grep -q ^broken "$2"
        """);
    Files.copy(
        Path.of("../bin/studies/robustness"),
        Files.createDirectory(bin.resolve("studies")).resolve("robustness"));
    Files.copy(Path.of("../bin/studies/study.sh"), bin.resolve("studies/study.sh"));
    Outcome outcome =
        Outcome.of(
            new ProcessBuilder("bash", "studies/robustness", "1", "--only", "decode,in-parts")
                .directory(bin.toFile()));
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains("skipped with worker momentum"), outcome.out());
    List<String> calls = Files.readAllLines(bin.resolve("calls"));
    assertEquals(3, calls.size());
    for (String call : calls) {
      Outcome trained =
          Runs.run(RunFiles.words(call.replaceFirst("--seeds .*", "--checkpoint-dir -")));
      assertEquals(0, trained.status(), trained.err());
    }
    Outcome partial =
        Outcome.of(
            new ProcessBuilder("bash", "studies/robustness", "--only", "broken,median")
                .directory(bin.toFile()));
    assertEquals(1, partial.status(), partial.err());
    assertTrue(partial.out().contains("| median | 90.0 |"), partial.out());
    assertTrue(partial.out().contains("broken, worker momentum 0 failed"), partial.out());
  }
}
