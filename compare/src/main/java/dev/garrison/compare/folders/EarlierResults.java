package dev.garrison.compare.folders;

import static java.util.stream.Collectors.joining;

import com.google.common.io.MoreFiles;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.provenance.Build;
import dev.garrison.runner.stored.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Keeps the results of different builds of Garrison apart. */
public final class EarlierResults {
  private static final Logger LOG = LogManager.getLogger();
  private static final Build BUILD = Build.read();

  private EarlierResults() {}

  /** This build's version and revision, as stored files name it. */
  public static String thisBuild() {
    return BUILD.version() + " " + BUILD.revision();
  }

  /** The first of {@code prefix-1}, {@code prefix-2}, … that does not exist. */
  public static Path freeFolder(Path prefix) {
    return IntStream.iterate(1, number -> number + 1)
        .mapToObj(number -> prefix.resolveSibling(prefix.getFileName() + "-" + number))
        .filter(folder -> !Files.exists(folder, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Copies files and folders into a new folder, which appears whole or not at all. The caller keeps
   * other writers out.
   */
  public static void copy(List<Path> sources, Path target) throws IOException {
    Path temporary = Durable.temporary(target);
    Durable.discard(temporary);
    copyInto(sources, temporary);
    Durable.publish(temporary, target);
  }

  private static void copyInto(List<Path> sources, Path folder) throws IOException {
    Files.createDirectory(folder);
    for (Path source : sources) {
      Path copy = folder.resolve(source.getFileName());
      if (Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) {
        copyInto(MoreFiles.listFiles(source), copy);
      } else if (Files.isRegularFile(source)) {
        Files.copy(source, copy, StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** Warns if the runs in these folders, which one figure shows, come from several builds. */
  public static void warnOfMixedRuns(List<Path> folders) {
    warnOfMixed(folders, folder -> SavedRun.find(folder).map(SavedRun::build));
  }

  /** Warns if results come from several builds, and names a folder of each. */
  public static void warnOfMixed(List<Path> folders, Function<Path, Optional<String>> build) {
    Map<String, Path> examples = new LinkedHashMap<>();
    folders.forEach(
        folder -> build.apply(folder).ifPresent(name -> examples.putIfAbsent(name, folder)));
    if (examples.size() > 1) {
      LOG.warn(
          "these results come from different builds of Garrison: {}",
          examples.entrySet().stream()
              .map(one -> one.getKey() + " (" + one.getValue() + ")")
              .collect(joining(", ")));
    }
  }
}
