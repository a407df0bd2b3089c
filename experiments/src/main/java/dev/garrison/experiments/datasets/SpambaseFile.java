package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds or downloads Spambase, the table of e-mails in the UCI Machine Learning Repository. */
@Internal
public final class SpambaseFile {
  private static final String NAME = "spambase.data";
  private static final RemoteFile PUBLISHED =
      new RemoteFile(
          NAME,
          ImmutableList.of(
              URI.create("https://archive.ics.uci.edu/ml/machine-learning-databases/spambase/")),
          Checksum.ofFile("ebec58cfca94ea61c77df632314acae15bad410f4769d38b1a66cb41050e3431"));

  private SpambaseFile() {}

  /**
   * Returns the file in {@code $GARRISON_DATA_DIR}, or else in the user's cache.
   *
   * @throws UserException if it cannot be had, or differs from the published one
   */
  public static Path locate() {
    return locate(UserFolders.ofThisMachine(), PUBLISHED);
  }

  @VisibleForTesting
  static Path locate(UserFolders user, RemoteFile published) {
    WantedFiles wanted =
        new WantedFiles(
            "spambase",
            NAME,
            ImmutableList.of("spambase", ""),
            ImmutableList.of(),
            folder -> Optional.of(folder).filter(place -> Files.exists(place.resolve(NAME))));
    DataSearch search = new DataSearch(wanted, user);
    Path file = search.folder(Optional.empty()).resolve(NAME).toAbsolutePath();
    if (!Files.exists(file)) {
      try {
        new CacheFiller(search).fill(List.of(published));
      } catch (UserException e) {
        // The usual remedy names an argument that only experiments have
        throw new UserException(
            "spambase: cannot download %s; get it from %s, and put it into %s"
                .formatted(NAME, published.folders().get(0), file.getParent()),
            e);
      }
    }
    try {
      published.checksum().check(file);
    } catch (IOException e) {
      throw new UserException(
          "%s: is not the published Spambase (%s); replace it".formatted(file, Reason.of(e)), e);
    }
    return file;
  }
}
