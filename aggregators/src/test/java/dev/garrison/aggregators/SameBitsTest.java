package dev.garrison.aggregators;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.testing.Engines;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every rule and pre-aggregator gives the same bits for any number of threads and with any kernels.
 * Finds the plugins by itself: a new one is tested here without being named. Nothing is written
 * down, so nothing has to be changed with a rule; what a rule's bits are is in its own test.
 */
@Tag("gate")
class SameBitsTest {
  private static final SortedMap<String, String> HERE = BitsOfEveryPlugin.hashes();

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7})
  void withAnyNumberOfThreads(int threads) {
    ForkJoinPool pool = new ForkJoinPool(threads);
    try {
      assertEquals(HERE, pool.submit(BitsOfEveryPlugin::hashes).join());
    } finally {
      pool.shutdown();
    }
  }

  /** The launcher asks for it, also where the tests' JVM has not chosen it. */
  @Test
  @Tag("process")
  @EnabledOnOs(OS.LINUX)
  void withAvx512WhereTheProcessorHasIt() throws IOException, InterruptedException {
    assumeTrue(Files.readString(Path.of("/proc/cpuinfo")).contains(" avx512vl"), "needs AVX-512");
    withAnyKernels("-XX:UseAVX=3", "vector-512");
  }

  @ParameterizedTest(name = "{0}")
  @Tag("process")
  @CsvSource({
    // What a JVM is started with, the kernels it then has
    "-Dgarrison.kernels=scalar, scalar",
    "-XX:TieredStopAtLevel=1, scalar",
    "-XX:MaxVectorSize=16, vector-128",
    "-XX:MaxVectorSize=32, vector-(128|256)",
    "-XX:-UseFMA, vector-.*"
  })
  @QuickCases(2)
  void withAnyKernels(String option, String kernels) throws IOException, InterruptedException {
    assumeTrue(
        Vectors.implementation().startsWith("vector-"),
        "compared where this machine's own vectors are");
    assertSameBits(OwnJvm.with(List.of(OwnJvm.VECTORS, option), BitsOfEveryPlugin.class), kernels);
  }

  @Test
  @Tag("process")
  @Tag("extras")
  @Tag("long") // Emulated, with the optimizing compiler
  void withTheVectorsOfArm64() throws IOException, InterruptedException {
    ProcessBuilder program = OwnJvm.with(List.of(OwnJvm.VECTORS), BitsOfEveryPlugin.class);
    program.command().set(0, Engines.installed("arm64").resolve("jdk/bin/java").toString());
    assumeTrue(Vectors.implementation().startsWith("vector-"), "the scalar run would repeat it");
    assertSameBits(program, "vector-128");
  }

  private static void assertSameBits(ProcessBuilder program, String kernels)
      throws IOException, InterruptedException {
    Outcome outcome = Outcome.of(program);
    assertEquals(0, outcome.status(), outcome.err());
    List<String> lines = outcome.out().lines().toList();
    assertTrue(lines.get(0).matches(kernels), lines.get(0));
    SortedMap<String, String> there = new TreeMap<>();
    for (String line : lines.subList(1, lines.size())) {
      int end = line.lastIndexOf(' ');
      there.put(line.substring(0, end), line.substring(end + 1));
    }
    assertEquals(HERE, there);
  }
}
