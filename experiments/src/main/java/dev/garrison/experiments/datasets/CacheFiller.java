package dev.garrison.experiments.datasets;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.net.Downloads;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Downloads files of a data set into its cache folder. Any thread. */
final class CacheFiller {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final DataSearch search;
  private final Download download = new Download(PATIENCE);

  /**
   * @param search names the folder, and tells the user where else to put files
   */
  CacheFiller(DataSearch search) {
    this.search = search;
  }

  /**
   * Downloads the files that are not there.
   *
   * @throws UserException if one is nowhere to be had
   */
  void fill(List<RemoteFile> files) {
    for (RemoteFile file : files) {
      if (!Files.exists(search.cache().resolve(file.name()))) {
        fetch(file);
      }
    }
  }

  private void fetch(RemoteFile file) {
    Downloads.announce();
    try {
      Files.createDirectories(search.cache());
    } catch (IOException e) {
      throw search.unobtainable(
          file.name(), "cannot create " + search.cache() + ": " + Reason.of(e), e);
    }
    Path target = search.cache().resolve(file.name());
    List<String> reasons = new ArrayList<>();
    IOException last = null;
    for (URI folder : file.folders()) {
      try {
        download.fetch(folder.resolve(file.name()), target, file.checksum());
        return;
      } catch (IOException e) {
        reasons.add(folder + ": " + Reason.of(e));
        last = e;
      }
    }
    throw search.unobtainable(file.name(), String.join("; ", reasons), last);
  }
}
