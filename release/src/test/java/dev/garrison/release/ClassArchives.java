package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Archives of the classes that the programs load, which save a quarter of a short run's processor
 * time. Those of bin/share-classes are not used, since a process in the background makes them.
 */
record ClassArchives(Path folder) {
  private static final String TRAINING =
      "garrison train \"$GARRISON_HOME\"/examples/tables/members.csv --label renewed";
  private static final String TOOL =
      "garrison redteam --attacks none --model logistic --nb-workers 5 --f 1 --max-step 2";

  /** Makes an archive for the runner's jars, and one for the tools' jars. */
  static ClassArchives make(Path folder) throws IOException, InterruptedException {
    ClassArchives archives = new ClassArchives(folder);
    for (String line : new String[] {TRAINING + " --max-step 100", TOOL}) {
      ProcessBuilder shell = new Desk(folder).shell(line);
      addOption(shell, "-XX:ArchiveClassesAtExit=" + archives.archiveFor(line));
      Outcome outcome = Outcome.of(shell);
      assertEquals(0, outcome.status(), line + "\n" + outcome.err());
    }
    return archives;
  }

  /** Has the shell's programs use an archive. A JVM with other jars ignores it. */
  void addTo(ProcessBuilder shell) {
    addOption(shell, "-XX:SharedArchiveFile=" + archiveFor(String.join(" ", shell.command())));
  }

  private Path archiveFor(String line) {
    return folder.resolve(line.contains("garrison train ") ? "runner.jsa" : "tools.jsa");
  }

  private static void addOption(ProcessBuilder shell, String option) {
    // The JVM's warnings about archives would be in the standard output, which is compared
    String options = option + " -Xlog:cds*=off";
    // Without the tests' own options, so that a page has the compilers and kernels of its reader
    shell.environment().put("GARRISON_JAVA_OPTS", "-Xshare:auto " + options);
  }
}
