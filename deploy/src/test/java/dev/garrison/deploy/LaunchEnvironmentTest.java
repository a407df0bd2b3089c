package dev.garrison.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of bin in environments that people have. */
@Timeout(600)
class LaunchEnvironmentTest {
  private static final String SERIAL = " -XX:+UseSerialGC ";

  // With a blank and letters that not every locale has
  @TempDir private Path folder;
  private SourceTree tree;

  @BeforeEach
  void write() throws IOException {
    tree = SourceTree.in(Files.createDirectory(folder.toRealPath().resolve("a tree")));
  }

  @ParameterizedTest
  @CsvSource({
    "GARRISON_JAVA_OPTS, -Xmx1g -XX:+UseG1GC",
    "JAVA_TOOL_OPTIONS, -XX:+UseParallelGC",
    "JDK_JAVA_OPTIONS, -XX:+UseZGC -Xmx1g",
    "_JAVA_OPTIONS, -XX:+UseShenandoahGC",
    "JDK_JAVA_OPTIONS, @options",
    "JAVA_TOOL_OPTIONS, -XX:VMOptionsFile=options",
    "GARRISON_JAVA_OPTS, -XX:Flags=options"
  })
  @Tag("gate")
  void anotherGarbageCollectorIsTaken(String variable, String value) throws Exception {
    Files.writeString(tree.home().resolve("options"), "-Xmx1g\n-XX:+UseG1GC\n");
    assertFalse(called(Map.of(variable, value)).contains(SERIAL));
  }

  @Test
  void lentJarsAreRunWithTheirArchiveAndNothingIsBuilt() throws Exception {
    tree.script("tools/lib/server/classes.jsa", "");
    String call =
        called(Map.of("GARRISON_LENT_JARS", "/lent/*", "GARRISON_LENT_ARCHIVE", "/lent/a.jsa"));
    assertTrue(call.contains(" -XX:SharedArchiveFile=/lent/a.jsa "), call);
    assertTrue(call.contains(" -cp /lent/* "), call);
    assertFalse(Files.exists(tree.home().resolve("builds")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "-XX:+UseGCOverheadLimit", "-XX:-UseG1GC", "@missing"})
  void otherOptionsLeaveTheUsualOne(String options) throws Exception {
    assertTrue(called(Map.of("JAVA_TOOL_OPTIONS", options)).contains(SERIAL));
  }

  @ParameterizedTest
  @CsvSource({"-Xmx8g, true", "-Xmx100m, false", "-Xmn1g, false", "-XX:+UseG1GC, false"})
  void garbageIsLimitedUnlessTheUsersOptionsConflict(String options, boolean ours)
      throws Exception {
    assertEquals(ours, called(Map.of("JAVA_TOOL_OPTIONS", options)).contains(" -XX:MaxNewSize="));
  }

  @ParameterizedTest
  @CsvSource({"-Xmx8g, true", "-XX:NewRatio=2, false", "-XX:+UseG1GC, false"})
  void mostOfTheHeapIsForRowsUnlessTheUserDecides(String options, boolean ours) throws Exception {
    assertEquals(ours, called(Map.of("JAVA_TOOL_OPTIONS", options)).contains(" -XX:NewRatio=8 "));
  }

  @ParameterizedTest
  @CsvSource({"-Xmx8g, true", "-Xms32m, false", "-Xmx100m, false"})
  void aPredictionHasItsRoomForGarbageAtOnceUnlessTheHeapStartsSmall(String options, boolean ours)
      throws Exception {
    tree.script("bin/runner", "exec bash bin/launch runner tools.predict.Predict");
    assertEquals(ours, called(Map.of("JAVA_TOOL_OPTIONS", options)).contains(" -XX:NewSize="));
  }

  @Test
  void avx512IsUsedWhereTheProcessorHasItUnlessTheUserDecides() throws Exception {
    Path processors = Path.of("/proc/cpuinfo");
    boolean there = Files.exists(processors) && Files.readString(processors).contains(" avx512vl");
    assertEquals(there, called(Map.of()).contains(" -XX:UseAVX=3 "));
    assertFalse(called(Map.of("JAVA_TOOL_OPTIONS", "-XX:UseAVX=2")).contains("UseAVX=3"));
  }

  @Test
  void nothingInTheEnvironmentChangesWhatIsStarted() throws Exception {
    String usual = called(Map.of());
    Path startup = tree.home().resolve("startup");
    Files.writeString(startup, "echo noise; cd /; dirname() { echo /nowhere; }; IFS=/\n");
    Path other = Files.createDirectories(tree.home().resolve("other/bin")).getParent();
    assertEquals(
        usual,
        called(
            Map.of(
                "CDPATH", other.toString(),
                "BASH_ENV", startup.toString(),
                "ENV", startup.toString(),
                "BASH_FUNC_readlink%%", "() { echo /nowhere; }",
                "SHELLOPTS", "noglob:noexec",
                "POSIXLY_CORRECT", "1",
                "GREP_OPTIONS", "--color=always",
                "IFS", "/",
                "TMPDIR", "/nowhere",
                "TERM", "none")));
    // A shell finds the system's programs without it
    assertEquals(usual, called(Map.of("PATH", tree.home().resolve("tools/bin").toString())));
  }

  @Test
  void theHomeFolderIsTheOneInTheEnvironment() throws Exception {
    assertTrue(called(Map.of("HOME", "/my home")).contains(" -Duser.home=/my home "));
    // The password file's
    String home = System.getProperty("user.home");
    assertTrue(called(Map.of("HOME", "")).contains(" -Duser.home=" + home + " "));
  }

  @Test
  void aHeapOfTheSystemsPerProcessorUnlessAnotherNumberIsAskedFor() throws Exception {
    tree.script("tools/bin/java", "echo \"java $MALLOC_ARENA_MAX\"; cat");
    assertTrue(called(Map.of()).matches("java [1-9][0-9]*"));
    assertEquals("java 77", called(Map.of("MALLOC_ARENA_MAX", "77")));
  }

  @Test
  void theHeapIsMostOfTheMemoryUnlessTheUserDecides() throws Exception {
    assertTrue(called(Map.of()).contains(" -XX:MaxRAMPercentage=60 "));
    assertFalse(called(Map.of("JAVA_TOOL_OPTIONS", "-XX:MaxRAMPercentage=9")).contains("MaxRAM"));
  }

  @ParameterizedTest
  @CsvSource({"x86_64, 2", "x86_64-gpu, 1"})
  void aGpuBuildShowsTensorFlowsWarnings(String build, int level) throws Exception {
    Files.delete(tree.home().resolve("pom.xml"));
    tree.script("lib/tensorflow-core-native-1.1.0-linux-" + build + ".jar", "");
    tree.script("tools/bin/java", "echo \"java $TF_CPP_MIN_LOG_LEVEL\"; cat");
    assertEquals("java " + level, called(Map.of()));
  }

  @Test
  void theLibrariesForGpusAreLoadedOnceTheyAreInstalled() throws Exception {
    Files.delete(tree.home().resolve("pom.xml"));
    tree.script("lib/tensorflow-core-native-9.9-linux-x86_64.jar", "");
    Map<String, String> cache = Map.of("XDG_CACHE_HOME", folder.toString());
    Path libraries = folder.resolve("garrison/gpu/tensorflow-9.9");

    assertTrue(called(cache).contains(" -Dgarrison.gpu=" + libraries + " "));
    assertFalse(called(cache).contains("preloadpath"));
    Files.createDirectories(libraries);
    assertTrue(called(cache).contains("preloadpath=" + libraries + "/tensorflow "));

    Path cudnn = Files.createDirectories(libraries.resolve("nvidia/cudnn/lib"));
    tree.script("tools/bin/java", "echo \"java $LD_LIBRARY_PATH $XLA_FLAGS\"; cat");
    assertEquals(
        "java %s:/cuda13 --xla_gpu_cuda_data_dir='%s/nvidia/cuda_nvcc' --mine"
            .formatted(cudnn, libraries),
        called(
            Map.of(
                "GARRISON_GPU_DIR", libraries.getParent().toString(),
                "LD_LIBRARY_PATH", "/cuda13",
                "XLA_FLAGS", "--mine")));
  }

  @ParameterizedTest
  @CsvSource({
    "node.NodeMain, GARRISON_CARD=4, 1",
    "node.NodeMain, GARRISON_CARD=3 SLURM_LOCALID=1, 0",
    "node.NodeMain, 'GARRISON_CARD=3 CUDA_VISIBLE_DEVICES=GPU-a,GPU-b', GPU-b",
    "node.NodeMain, GARRISON_CARD=1 CUDA_VISIBLE_DEVICES=, ''",
    "task.TaskMain, SLURM_LOCALID=2, 2",
    "task.TaskMain, SLURM_LOCALID=0 OMPI_COMM_WORLD_LOCAL_RANK=1, 1",
    "task.TaskMain, MPI_LOCALRANKID=5, 2",
    "Main, SLURM_LOCALID=0, all"
  })
  void theNodesOfAHostTakeItsCardsInTurn(String main, String variables, String seen)
      throws Exception {
    tree.script("tools/bin/nvidia-smi", "printf 'GPU %s: NVIDIA L4\\n' 0 1 2");
    tree.script("tools/bin/java", "echo \"java ${CUDA_VISIBLE_DEVICES-all}\"; cat");
    tree.script("bin/runner", "exec bash -p bin/launch runner dev.garrison.deploy." + main);
    assertEquals(
        "java " + seen, called(Splitter.on(' ').withKeyValueSeparator('=').split(variables)));
  }

  @Test
  void aSessionTakesOnlyTheMemoryOfACardThatItNeeds() throws Exception {
    tree.script("tools/bin/java", "echo \"java $TF_FORCE_GPU_ALLOW_GROWTH\"; cat");
    assertEquals("java true", called(Map.of()));
  }

  @Test
  void aWrongJavaHomeIsNamed() throws Exception {
    assertEquals(
        List.of(
            "error: JAVA_HOME: there is no /nowhere/bin/java; name the folder of a JDK, 25 or newer,"
                + " or unset it"),
        SourceTree.end(2, tree.start(Map.of("JAVA_HOME", "/nowhere"))));
  }

  /** How the JVM was called. */
  private String called(Map<String, String> environment, String... options) throws Exception {
    Process process = tree.start(environment, options);
    String line = process.inputReader(UTF_8).readLine();
    List<String> said = SourceTree.end(0, process);
    assertTrue(line != null && line.startsWith("java "), said.toString());
    return line;
  }

  @Test
  void eachTunableOfGlibcIsSetUnlessTheUserSetsIt() throws Exception {
    tree.script("tools/bin/java", "echo \"java $GLIBC_TUNABLES\"; cat");
    assertEquals(
        "java glibc.malloc.hugetlb=1:glibc.malloc.mmap_threshold=4000000:glibc.malloc.trim_threshold=64000000",
        called(Map.of()));
    assertEquals(
        "java glibc.pthread.rseq=0:glibc.malloc.hugetlb=0:glibc.malloc.mmap_threshold=4000000:glibc.malloc.trim_threshold=64000000",
        called(Map.of("GLIBC_TUNABLES", "glibc.pthread.rseq=0:glibc.malloc.hugetlb=0")));
  }

  @Test
  void tensorFlowKeepsItsConvolutionsUnlessTheUserDecides() throws Exception {
    String name = "TF_MKL_OPTIMIZE_PRIMITIVE_MEMUSE";
    tree.script("tools/bin/java", "echo \"java $" + name + "\"; cat");
    assertEquals("java false", called(Map.of()));
    assertEquals("java true", called(Map.of(name, "true")));
  }

  @Test
  void tensorFlowReusesMemoryUnlessTheUserDecides() throws Exception {
    String name = "TF_CPU_ALLOCATOR_USE_BFC";
    tree.script("tools/bin/java", "echo \"java $" + name + "\"; cat");
    assertEquals("java true", called(Map.of()));
    assertEquals("java false", called(Map.of(name, "false")));
    assertEquals("java ", called(Map.of(), "--plugins", "mine"));
  }

  @Test
  void gpusComputeInFullFloat32UnlessTheUserDecides() throws Exception {
    tree.script("tools/bin/java", "echo \"java $NVIDIA_TF32_OVERRIDE\"; cat");
    assertEquals("java 0", called(Map.of()));
    assertEquals("java 1", called(Map.of("NVIDIA_TF32_OVERRIDE", "1")));
  }
}
