package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Finds or downloads Spambase, the table of e-mails in the UCI Machine Learning Repository. */
public final class SpambaseFile {
  private static final String NAME = "spambase.data";

  // The address and the hash agree with src/datasets/twoclass/spambase.jl of
  // github.com/VaclavMacha/DatasetProvider.jl.
  @VisibleForTesting
  static final RemoteFile PUBLISHED =
      new RemoteFile(
          NAME,
          ImmutableList.of(
              URI.create("https://archive.ics.uci.edu/ml/machine-learning-databases/spambase/")),
          Checksum.ofCrLfText("b1ef93de71f97714d3d7d4f58fc9f718da7bbc8ac8a150eff2778616a8097b12"));

  private SpambaseFile() {}

  /**
   * Returns the file in {@code $GARRISON_DATA_DIR}, or else in the user's cache. Its lines may have
   * any ends.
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
            folder -> Optional.of(folder).filter(place -> Files.exists(place.resolve(NAME))));
    DataSearch search = DataSearch.withoutDataDir(wanted, user);
    Path file = search.folder(Optional.empty()).resolve(NAME).toAbsolutePath();
    if (!Files.exists(file)) {
      search.download(List.of(published));
    }
    try {
      published.checksum().check(file);
    } catch (IOException e) {
      throw new UserException(
          "%s: is not the published Spambase (%s); replace it with %s"
              .formatted(file, Reason.of(e), published.folders().get(0).resolve(NAME)),
          e);
    }
    return file;
  }
}
