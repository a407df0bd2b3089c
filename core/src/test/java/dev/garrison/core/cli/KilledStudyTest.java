package dev.garrison.core.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real launcher, with a script in the place of Java. */
class KilledStudyTest {
  @Test
  void itsProgramIsTerminatedAndNoOtherStarts(@TempDir Path home) throws Exception {
    Path bin = Files.createDirectory(home.resolve("bin"));
    Path launch = Files.copy(Path.of("../bin/launch"), bin.resolve("launch"));
    Files.createSymbolicLink(bin.resolve("jvm"), Path.of("../bin/jvm").toAbsolutePath());
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25\"\n");
    Files.writeString(
        bin.resolve("java"),
        """
        #!/bin/sh
        trap 'kill $!; echo terminated; exit' TERM
        sleep 60 &
        echo "${GARRISON_PARENTS:-not passed on}"
        wait
        """);
    assertTrue(bin.resolve("java").toFile().setExecutable(true));
    Process study = new ProcessBuilder("cat").start();
    ProcessBuilder program = new ProcessBuilder("bash", "-p", launch.toString(), "tools", "Main");
    program.environment().put("JAVA_HOME", home.toString());
    program.environment().put("GARRISON_JAVA_OPTS", "-Xshare:auto");
    program
        .environment()
        .put("GARRISON_PARENTS", ProcessHandle.current().pid() + " " + study.pid());
    try (BufferedReader lines = program.start().inputReader(UTF_8)) {
      assertEquals("not passed on", lines.readLine());
      study.destroyForcibly().waitFor();
      assertEquals("terminated", lines.readLine());
    } finally {
      study.destroyForcibly();
    }
    assertEquals(new Outcome(143, "", ""), Outcome.of(program));
  }
}
