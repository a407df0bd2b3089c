package dev.garrison.deploy.gpu;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.ProcessLock;
import dev.garrison.experiments.datasets.Download;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The folder in which {@code bin/launch} looks for the libraries. It exists whole or not at all.
 * After an interruption, the archives that had arrived are not downloaded again.
 */
record GpuLibraries(Path folder) {
  private static final Logger LOG = LogManager.getLogger();

  /** Installs the archives, unless the folder exists. Waits for any process that does the same. */
  void install(List<GpuArchive> archives, Repositories repositories) throws IOException {
    // A shared folder may be read-only
    if (Files.isDirectory(folder)) {
      return;
    }
    Durable.createFolders(folder.getParent());
    try (var _ = ProcessLock.acquire(sibling(".lock"), ProcessLock.Mode.EXCLUSIVE)) {
      if (Files.isDirectory(folder)) {
        return;
      }
      Path work = Durable.createFolders(sibling(".downloads"));
      discardUnfinished(work);
      Download download = new Download();
      for (GpuArchive archive : archives) {
        fetch(archive, work.resolve(archive.name()), repositories, download);
      }
      LOG.info("unpacking to {}", folder);
      Path unpacked = work.resolve("unpacked.part");
      for (GpuArchive archive : archives) {
        archive.unpack(work.resolve(archive.name()), unpacked);
      }
      Durable.publish(unpacked, folder);
      Durable.discard(work);
    }
  }

  private Path sibling(String ending) {
    return folder.resolveSibling(folder.getFileName() + ending);
  }

  private static void discardUnfinished(Path work) throws IOException {
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(work, "*.part")) {
      for (Path part : parts) {
        Durable.discard(part);
      }
    }
  }

  private static void fetch(
      GpuArchive archive, Path copy, Repositories repositories, Download download) {
    // A download gets its name only once its checksum is right
    if (Files.exists(copy)) {
      return;
    }
    try {
      download.fetch(repositories.locate(archive, download), copy, archive.sha256());
    } catch (IOException e) {
      throw new UserException(
          "%s: cannot be downloaded: %s; repeat the command to go on, or name a mirror with %s"
              .formatted(
                  archive.name(),
                  Reason.of(e),
                  archive.isWheel() ? "--index-url" : "--maven-repository"),
          e);
    }
  }
}
