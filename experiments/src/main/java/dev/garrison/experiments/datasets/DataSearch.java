package dev.garrison.experiments.datasets;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.net.Downloads;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Looks for the files of a data set: in the folder the user names; else in the common data folder;
 * else where the system's packages put them; else in the user's cache folder, which is filled by
 * download. Immutable, any thread.
 */
final class DataSearch {
  private static final Logger LOG = LogManager.getLogger();

  private final WantedFiles files;
  private final Optional<Path> common;
  private final Path cache;
  private final boolean hasDataDir;

  /**
   * @param files what to look for
   * @param user where
   */
  DataSearch(WantedFiles files, UserFolders user) {
    this(files, user, true);
  }

  private DataSearch(WantedFiles files, UserFolders user, boolean hasDataDir) {
    this.hasDataDir = hasDataDir;
    this.files = files;
    this.common = user.common();
    this.cache = user.cache().resolve(files.experiment());
  }

  /** Returns a search for files that no experiment names, so no remedy offers {@code data-dir}. */
  static DataSearch withoutDataDir(WantedFiles files, UserFolders user) {
    return new DataSearch(files, user, false);
  }

  /** Whether a folder is the data set's own in the cache: what it lacks may be downloaded. */
  boolean isCache(Path folder) {
    return folder.toAbsolutePath().equals(cache.toAbsolutePath());
  }

  /**
   * Where the files are, or would be put if they had to be downloaded.
   *
   * @param dataDir the folder the user named
   */
  Path place(Optional<Path> dataDir) {
    return dataDir.map(folder -> files.finder().apply(folder).orElse(folder)).orElseGet(this::own);
  }

  private Path own() {
    Stream<Path> inCommon =
        common.stream().flatMap(folder -> files.inCommon().stream().map(folder::resolve));
    return Stream.concat(inCommon, files.installed().stream())
        .flatMap(folder -> files.finder().apply(folder).stream())
        .findFirst()
        .orElse(cache);
  }

  /**
   * As {@link #place}, for reading.
   *
   * @return a folder with at least one of the files, or the cache folder
   * @throws UserException if the user expects them in a folder that has none
   */
  Path folder(Optional<Path> dataDir) {
    Path folder = place(dataDir);
    if (isCache(folder)) {
      if (dataDir.isEmpty()) {
        common.ifPresent(this::passOver);
      }
    } else if (files.finder().apply(folder).isEmpty()) {
      throw refusal(dataDir, folder, FolderListing.of(folder));
    }
    return folder;
  }

  /**
   * What to say of a folder that is not the cache.
   *
   * @param fault such as "has no train.bin"
   */
  UserException refusal(Optional<Path> dataDir, Path folder, String fault) {
    String subject = dataDir.isPresent() ? "data-dir " : "$" + UserFolders.VARIABLE + ": ";
    return new UserException(
        "%s: %s%s: needs %s, %s"
            .formatted(files.experiment(), subject, folder, files.names(), fault));
  }

  /**
   * Turns from the common data folder, which has none of the files, to the cache folder.
   *
   * @throws UserException if the folder is not there, or has one for this data set without its
   *     files
   */
  private void passOver(Path folder) {
    Path own = folder.resolve(files.experiment());
    Path wrong = Files.exists(own) ? own : folder;
    if (wrong.equals(own) || !Files.isDirectory(folder)) {
      throw refusal(Optional.empty(), wrong, FolderListing.of(wrong))
          .withRemedy("put them there, or unset the variable to have them downloaded");
    }
    LOG.info(
        "{}: ${}: {}: {}, but no folder {} and none of the files; they are taken from {}",
        files.experiment(),
        UserFolders.VARIABLE,
        folder,
        FolderListing.of(folder),
        files.experiment(),
        cache);
  }

  /**
   * Downloads the files that the cache lacks.
   *
   * @throws UserException if one is nowhere to be had
   */
  void download(List<RemoteFile> published) {
    published.stream()
        .filter(file -> !Files.exists(cache.resolve(file.name())))
        .forEach(this::fetch);
  }

  private void fetch(RemoteFile file) {
    Downloads.announce();
    try {
      Files.createDirectories(cache);
    } catch (IOException e) {
      throw unobtainable(file.name(), "cannot create " + cache + ": " + Reason.of(e), e);
    }
    Download download = new Download(Download.PATIENCE);
    List<String> reasons = new ArrayList<>();
    IOException last = null;
    for (URI folder : file.folders()) {
      try {
        download.fetch(folder.resolve(file.name()), cache.resolve(file.name()), file.checksum());
        return;
      } catch (IOException e) {
        reasons.add(folder + ": " + Reason.of(e));
        last = e;
      }
    }
    throw unobtainable(file.name(), String.join("; ", reasons), last);
  }

  private UserException unobtainable(String name, String reasons, Throwable cause) {
    String orDataDir = hasDataDir ? ", or name their folder with data-dir:PATH" : "";
    return new UserException(
            "%s: cannot download %s (%s)".formatted(files.experiment(), name, reasons), cause)
        .withRemedy(
            "put %s into %s, or into the folder %s of $%s%s"
                .formatted(
                    files.names(), cache, files.experiment(), UserFolders.VARIABLE, orDataDir));
  }
}
