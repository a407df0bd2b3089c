package dev.garrison.core;

import com.google.common.base.Throwables;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Explains why TensorFlow's library did not load, since its loader hides the cause. */
public final class NativeLibrary {
  private static final long NEEDED_MB =
      neededMegabytes(System.getProperty("os.name"), System.getProperty("os.arch"), isGpuBuild());
  private static final String PROPERTY = "org.bytedeco.javacpp.cachedir";

  private NativeLibrary() {}

  /** Returns whether the class path has TensorFlow's library for GPUs, without loading it. */
  public static boolean isGpuBuild() {
    return System.getProperty("java.class.path", "").contains("-linux-x86_64-gpu.jar");
  }

  /**
   * The folder that {@code garrison gpu install} fills, and from which {@code bin/launch} loads
   * TensorFlow if it exists. Empty on a platform that has no library for GPUs.
   */
  public static Optional<Path> gpuFolder() {
    return Optional.ofNullable(System.getProperty("garrison.gpu")).map(Path::of);
  }

  /** The unpacked size, rounded up. The deployer's bootstrap.sh has the same figures. */
  static long neededMegabytes(String system, String architecture, boolean gpu) {
    if (gpu) {
      return 1300;
    }
    return system.equals("Linux") && architecture.equals("aarch64") ? 800 : 700;
  }

  /** The cause and the remedy, if a failure comes from a folder that cannot hold that library. */
  public static Optional<String> behind(Throwable failure) {
    return behind(failure, File::getUsableSpace);
  }

  static Optional<String> behind(Throwable failure, ToLongFunction<File> freeBytes) {
    return behind(failure, freeBytes, NativeLibrary::allowsPrograms);
  }

  static Optional<String> behind(
      Throwable failure, ToLongFunction<File> freeBytes, Predicate<File> allowsPrograms) {
    // After the first attempt, only the text of its error is left
    if (Throwables.getCausalChain(failure).stream()
        .noneMatch(cause ->
            cause instanceof LinkageError
                && String.valueOf(cause.getMessage()).contains("no jnitensorflow"))) {
      return Optional.empty();
    }
    return folder().flatMap(folder -> problemOf(folder, freeBytes, allowsPrograms));
  }

  private static Optional<String> problemOf(
      File folder, ToLongFunction<File> freeBytes, Predicate<File> allowsPrograms) {
    if (!allowsPrograms.test(folder)) {
      return Optional.of(
          "TensorFlow cannot be loaded from %s, since no program may run there (noexec); set GARRISON_JAVA_OPTS=-D%s=FOLDER on a disk that allows programs, and start this process again"
              .formatted(folder, PROPERTY));
    }
    long free = freeBytes.applyAsLong(folder);
    if (free >= NEEDED_MB * 1_000_000) {
      return Optional.empty();
    }
    return Optional.of(
        "TensorFlow cannot be unpacked to %s, which needs %d MB and has %d MB free; free space, or set GARRISON_JAVA_OPTS=-D%s=FOLDER, and start this process again"
            .formatted(folder, NEEDED_MB, free / 1_000_000, PROPERTY));
  }

  /** Asks the system whether it would execute a new file in a folder. */
  private static boolean allowsPrograms(File folder) {
    try {
      Path probe = Files.createTempFile(folder.toPath(), "garrison-", "");
      try {
        return !probe.toFile().setExecutable(true) || Files.isExecutable(probe);
      } finally {
        Files.delete(probe);
      }
    } catch (IOException e) {
      // Nothing is known then, and a full disk has its own message
      return true;
    }
  }

  /** The loader takes the first of these that it can make and write to. */
  private static Optional<File> folder() {
    return Stream.of(
            System.getProperty(PROPERTY),
            System.getProperty("user.home") + "/.javacpp/cache",
            System.getProperty("java.io.tmpdir")
                + "/.javacpp-"
                + System.getProperty("user.name")
                + "/cache")
        .filter(Objects::nonNull)
        .map(File::new)
        .filter(File::canWrite)
        .findFirst();
  }
}
