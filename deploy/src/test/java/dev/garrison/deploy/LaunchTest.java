package dev.garrison.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How the scripts of bin build what they start. */
@Timeout(60)
class LaunchTest {
  private static final String BUILDING =
      "building garrison (the first time this downloads TensorFlow and takes a few minutes) ...";

  @TempDir private Path home;
  private SourceTree tree;
  private Path lock;

  @BeforeEach
  void write() throws IOException {
    // As it is named in what is said
    home = home.toRealPath();
    tree = SourceTree.in(home);
    lock = home.resolve("runner/.build-lock");
  }

  @Test
  void buildsOnceAndLeavesNoLock() throws Exception {
    assertEquals(List.of(BUILDING), SourceTree.end(0, start()));
    assertEquals(List.of(), SourceTree.end(0, start()));
    assertEquals("built\n", Files.readString(home.resolve("builds")));
    assertFalse(Files.isSymbolicLink(lock));
  }

  @Test
  void showsEachModuleAsItStarts() throws Exception {
    tree.script(
        "tools/bin/mvn",
        """
        echo '[INFO] Building Garrison core 0.2.0          [3/8]'
        echo '[INFO] Building jar: core/target/garrison-core-0.2.0.jar'
        echo '[ERROR] broken'
        exit 1
        """);
    assertEquals(
        List.of(BUILDING, "  [3/8] Garrison core", "[ERROR] broken"),
        SourceTree.end(2, start()).subList(0, 3));
  }

  @Test
  void whoRunsKeepsItsJarsWhateverIsBuiltMeanwhile() throws Exception {
    Process first = start();
    Path jar = jar(first);
    for (int i = 1; i <= 3; i++) {
      edit(i);
      assertEquals(List.of(BUILDING), SourceTree.end(0, start()));
    }
    assertEquals("built\n", Files.readString(jar));

    SourceTree.end(0, first);
    edit(4);
    Process last = start();
    assertEquals("built\n".repeat(5), Files.readString(jar(last)));
    SourceTree.end(0, last);
    assertFalse(Files.exists(jar));
  }

  @Test
  void whatMavenBuiltByHandIsTaken() throws Exception {
    SourceTree.end(0, start());
    edit(1);
    Process maven = new ProcessBuilder("tools/bin/mvn").directory(home.toFile()).start();
    assertEquals(0, maven.waitFor());
    Files.setLastModifiedTime(
        home.resolve("runner/target/garrison/lib/garrison-runner.jar"), time(2));
    Process second = start();
    assertEquals("built\n".repeat(2), Files.readString(jar(second)));
    assertEquals(List.of(), SourceTree.end(0, second));
  }

  @Test
  void aTreeThatCannotBeWrittenIsRefused() throws Exception {
    Files.delete(home.resolve("runner/pom.xml"));
    Files.delete(home.resolve("runner/src/main"));
    Files.delete(home.resolve("runner/src"));
    Files.delete(home.resolve("runner"));
    Files.createFile(home.resolve("runner"));
    List<String> said = SourceTree.end(2, start());
    assertTrue(
        said.contains(
            "error: "
                + lock
                + ": cannot be made; the project is not built yet or has changed: start this once as"
                + " somebody who can write there"),
        said.toString());
  }

  @Test
  void whoComesSecondSaysThatItWaits() throws Exception {
    long holder = ProcessHandle.current().pid();
    Files.createSymbolicLink(lock, Path.of(Long.toString(holder)));
    Process second = start();
    BufferedReader said = second.errorReader(UTF_8);
    assertEquals(
        "waiting for another build (process "
            + holder
            + "; if that is none, remove "
            + lock
            + ") ...",
        said.readLine());
    Files.delete(lock);
    assertEquals(BUILDING, said.readLine());
    SourceTree.end(0, second);
  }

  @Test
  void theLockOfAProcessThatIsGoneIsNotWaitedFor() throws Exception {
    Process gone = new ProcessBuilder("true").start();
    gone.waitFor();
    Files.createSymbolicLink(lock, Path.of(Long.toString(gone.pid())));
    assertEquals(List.of(BUILDING), SourceTree.end(0, start()));
    assertFalse(Files.isSymbolicLink(lock));
  }

  private Process start() throws IOException {
    return tree.start(Map.of());
  }

  /** The jar that a JVM was started with. */
  private static Path jar(Process process) throws IOException {
    String called = process.inputReader(UTF_8).readLine();
    return Path.of(called.replaceAll(".* -cp (.*)/\\* .*", "$1"), "garrison-runner.jar");
  }

  /** Changes a source; builds take the time of the clock, so that is in the future. */
  private void edit(int time) throws IOException {
    Files.setLastModifiedTime(home.resolve("core/pom.xml"), time(time));
  }

  private static FileTime time(int minutes) {
    return FileTime.from(Instant.now().plusSeconds(60L * minutes));
  }
}
