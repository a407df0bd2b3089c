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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the scripts of bin build what they start. */
@Timeout(600)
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
  void oneBuildServesTrainingPredictingAndDeploying() throws Exception {
    List<String> modules = List.of("tools", "deploy");
    tree.script(
        "tools/bin/mvn",
        """
        echo built >>builds
        for module in $(echo "$3" | tr , ' '); do
          lib=$module/target/lib
          [ $module != runner ] || lib=runner/target/garrison/lib
          mkdir -p $lib
          touch -t 200001010000 $lib/garrison-$module.jar
        done
        """);
    assertEquals(List.of(BUILDING), SourceTree.end(0, start()));
    for (String module : modules) {
      tree.script("bin/runner", "exec bash bin/launch " + module + " some.Main");
      assertEquals(List.of(), SourceTree.end(0, start()));
    }
    assertEquals("built\n", Files.readString(home.resolve("builds")));
  }

  @ParameterizedTest
  @CsvSource({"3.8.7, true", "3.9.11, true", "3.10.0, false", "4.0.0, false"})
  void aFailedBuildBlamesMavenIfThatIsOlderThanThePomAllows(String version, boolean isOld)
      throws Exception {
    String pom = Files.readString(Path.of(System.getProperty("garrison.root"), "pom.xml"));
    Matcher needed = Pattern.compile("<requireMavenVersion>\\s*<version>.([\\d.]+),").matcher(pom);
    assertTrue(needed.find());
    tree.script("tools/bin/mvn", "echo 'Apache Maven " + version + " (abc)'; exit 1");
    String error = SourceTree.end(2, start()).getLast();
    assertEquals(isOld, error.contains("install Maven " + needed.group(1) + " or newer"), error);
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
      assertEquals(
          List.of("building what is missing or has changed ..."), SourceTree.end(0, start()));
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

  @Test
  void theLockOfAnotherMachineIsWaitedFor() throws Exception {
    Files.createSymbolicLink(lock, Path.of("99999999@elsewhere"));
    Process second = start();
    String said = second.errorReader(UTF_8).readLine();
    assertTrue(said.startsWith("waiting for another build (process 99999999@elsewhere;"), said);
    Files.delete(lock);
    SourceTree.end(0, second);
  }

  @ParameterizedTest
  @CsvSource({
    "Linux x86_64, glibc 2.28, has glibc 2.28",
    "Linux aarch64, musl libc, has musl",
    "Darwin x86_64, '', Darwin x86_64 is not supported",
    "Darwin arm64, 13.6, macOS 13.6",
    "MINGW64_NT x86_64, '', WSL"
  })
  @Tag("gate")
  void anUnsupportedSystemIsNamedBeforeTheBuild(String system, String version, String expected)
      throws Exception {
    tree.script("tools/bin/uname", "echo " + system);
    tree.script("tools/bin/getconf", "echo " + version);
    tree.script("tools/bin/sw_vers", "echo " + version);
    List<String> said = SourceTree.end(2, start());
    assertTrue(said.size() == 1 && said.get(0).contains(expected), said.toString());
    assertEquals(
        List.of(BUILDING), SourceTree.end(0, tree.start(Map.of("GARRISON_ANY_SYSTEM", "1"))));
  }

  @Test
  void theGpuProfileOutlastsFailedBuildsUntilOneIsMadeWithoutIt() throws Exception {
    String jar = "runner/target/garrison/lib/tensorflow-core-native-1.1.0-linux-x86_64";
    tree.script("tools/bin/mvn", "echo \"$*\" >>builds; rm -rf runner/target/garrison; exit 1");
    tree.script(jar + "-gpu.jar", "");
    SourceTree.end(2, start());
    SourceTree.end(2, start());
    tree.script(jar + ".jar", "");
    SourceTree.end(2, start());
    assertEquals(
        List.of(true, true, false),
        Files.readAllLines(home.resolve("builds")).stream()
            .map(line -> line.contains(" -Pgpu "))
            .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "x86_64, true, 2, needs a JDK for arm64",
    "x86_64, false, 2, needs a JDK for arm64",
    "aarch64, true, 0, building",
    "aarch64, false, 0, building"
  })
  void appleSiliconNeedsAJdkForArm64(
      String architecture, boolean inReleaseFile, int status, String expected) throws Exception {
    tree.script("tools/bin/uname", "echo Darwin arm64");
    tree.script("tools/bin/sw_vers", "echo 15.1");
    if (inReleaseFile) {
      Files.writeString(
          home.resolve("tools/release"), "JAVA_VERSION=\"25\"\nOS_ARCH=\"" + architecture + "\"\n");
    } else {
      tree.script("tools/bin/java", "echo '    os.arch = " + architecture + "'");
    }
    List<String> said = SourceTree.end(status, start());
    assertTrue(said.size() == 1 && said.get(0).contains(expected), said.toString());
  }

  @Test
  void onlyTheHarmlessErrorsOfTheGpuLibraryAreFiltered() throws Exception {
    String harmless =
        "E0000 00:00:1.2 7 cuda_dnn.cc:8310] Unable to register cuDNN factory: Attempting to register factory for plugin cuDNN when one has already been registered";
    String real = "E0000 Loaded runtime CuDNN library: 9.1.0 but source was compiled with: 9.3.0";
    tree.script("tools/bin/java", "echo '%s\n%s' >&2".formatted(harmless, real));
    // The pipe makes the script wait for the filter, which outlives the JVM.
    tree.script("bin/runner", "bash bin/launch runner some.Main 2>&1 | cat >&2");
    assertEquals(List.of(BUILDING, real), SourceTree.end(0, start()));
  }
}
