package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibraryTest {
  private static final String PROPERTY = "org.bytedeco.javacpp.cachedir";

  @Test
  void aFullDiskIsNamedInPlaceOfTheMissingLibrary(@TempDir Path folder) {
    Error failure = new UnsatisfiedLinkError("no jnitensorflow in java.library.path: /usr/lib");
    String before = System.setProperty(PROPERTY, folder.toString());
    try {
      String said = NativeLibrary.behind(failure, any -> 260_000_000).orElseThrow();
      long needed =
          NativeLibrary.neededMegabytes(
              System.getProperty("os.name"),
              System.getProperty("os.arch"),
              NativeLibrary.isGpuBuild());
      assertTrue(
          said.contains(folder + ", which needs " + needed + " MB and has 260 MB free"), said);
      assertEquals(Optional.empty(), NativeLibrary.behind(failure, any -> needed * 1_000_000));
      assertEquals(
          Optional.empty(), NativeLibrary.behind(new UnsatisfiedLinkError("no mpi"), any -> 0));
    } finally {
      System.getProperties().compute(PROPERTY, (name, value) -> before);
    }
  }

  @Test
  void aFolderInWhichNoProgramMayRunIsNamed(@TempDir Path folder) {
    Error failure = new UnsatisfiedLinkError("no jnitensorflow in java.library.path: /usr/lib");
    String before = System.setProperty(PROPERTY, folder.toString());
    try {
      String said = NativeLibrary.behind(failure, any -> 0, any -> false).orElseThrow();
      assertTrue(said.contains(folder + ", since no program may run there (noexec)"), said);
      assertTrue(said.contains("-D" + PROPERTY + "=FOLDER"), said);
      assertEquals(Optional.empty(), NativeLibrary.behind(failure, any -> Long.MAX_VALUE));
      assertEquals(0, folder.toFile().list().length);
    } finally {
      System.getProperties().compute(PROPERTY, (name, value) -> before);
    }
  }

  @Test
  void theLibrariesForArm64AndGpusNeedMoreSpace() {
    assertEquals(700, NativeLibrary.neededMegabytes("Linux", "amd64", false));
    assertEquals(800, NativeLibrary.neededMegabytes("Linux", "aarch64", false));
    assertEquals(1300, NativeLibrary.neededMegabytes("Linux", "amd64", true));
  }
}
