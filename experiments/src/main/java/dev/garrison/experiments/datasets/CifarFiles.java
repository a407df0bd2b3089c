package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * CIFAR-10 or CIFAR-100 from the files of its binary version, from the archive of these as it is
 * downloaded, or from TFRecord files as TF-Slim's scripts write them. They are looked for in the
 * folder the user names; else in {@code $GARRISON_DATA_DIR/cifar10} (or {@code cifar100}) and in
 * {@code $GARRISON_DATA_DIR}; else in the user's cache folder, to which the archive is downloaded.
 * Any thread.
 */
public final class CifarFiles {
  /** Means and standard deviations of CIFAR-10, which are customary for CIFAR-100 as well. */
  private static final ImagePreparation STANDARD =
      ShiftedImages.normalized(
          Border.MIRROR,
          new double[] {125.3 / 255, 123.0 / 255, 113.9 / 255},
          new double[] {63.0 / 255, 62.1 / 255, 66.7 / 255});

  private final CifarKind kind;
  private final DataSearch search;
  private final ImmutableList<URI> publishers;

  private CifarFiles(CifarKind kind) {
    this(kind, UserFolders.ofThisMachine(), CifarKind.PUBLISHERS);
  }

  @VisibleForTesting
  CifarFiles(CifarKind kind, UserFolders user, ImmutableList<URI> publishers) {
    String names =
        "%s, its files %s, or TFRecord files %s"
            .formatted(kind.archive(), String.join(", ", kind.files()), CifarTfRecords.names(kind));
    this.kind = kind;
    this.search = new DataSearch(new WantedFiles(kind.experiment(), names, this::found), user);
    this.publishers = publishers;
  }

  /** CIFAR-10. */
  public static CifarFiles of10() {
    return new CifarFiles(CifarKind.CIFAR10);
  }

  /** CIFAR-100 with its hundred classes, or with the twenty groups they are in. */
  public static CifarFiles of100(CifarLabels labels) {
    return new CifarFiles(
        labels == CifarLabels.FINE ? CifarKind.CIFAR100 : CifarKind.CIFAR100_COARSE);
  }

  /**
   * Finds, if need be downloads, and reads the images.
   *
   * @param dataDir the folder the user named
   * @throws UserException if files are missing, cannot be had, or are not sound; the message names
   *     them
   */
  public Split load(Optional<Path> dataDir, ImageChoices choices) {
    return choices.split(kind.classes(), read(dataDir), STANDARD).from(search.folder(dataDir));
  }

  private ImageBlocks read(Optional<Path> dataDir) {
    Path folder = search.folder(dataDir);
    Path place = found(folder).orElse(folder);
    List<String> missing = CifarBinary.missingIn(place, kind);
    if (missing.isEmpty()) {
      return CifarBinary.readFolder(place, kind);
    }
    Path archive = place.resolve(kind.archive());
    if (!Files.exists(archive)) {
      if (CifarTfRecords.areIn(place, kind)) {
        return CifarTfRecords.read(place, kind);
      }
      if (!search.isCache(folder)) {
        throw incomplete(dataDir, place, missing);
      }
      archive = folder.resolve(kind.archive());
      search.download(
          List.of(new RemoteFile(kind.archive(), publishers, Checksum.ofFile(kind.sha256()))));
    }
    return CifarBinary.readArchive(archive, kind);
  }

  private UserException incomplete(Optional<Path> dataDir, Path place, List<String> missing) {
    Optional<String> other = otherVersion(place);
    if (other.isPresent()) {
      return search
          .refusal(dataDir, place, "has " + other.get() + ", which is not the binary version")
          .withRemedy("take the binary version from " + kind.address());
    }
    return search.refusal(dataDir, place, "has no " + String.join(", ", missing));
  }

  /** Where in a folder any of the files are, or else those of a version that is not read. */
  private Optional<Path> found(Path folder) {
    List<Path> places = List.of(folder, folder.resolve(kind.folder()));
    return Stream.concat(
            places.stream().filter(this::hasAny),
            places.stream().filter(place -> otherVersion(place).isPresent()))
        .findFirst();
  }

  private boolean hasAny(Path place) {
    return CifarBinary.missingIn(place, kind).size() < kind.files().size()
        || Files.exists(place.resolve(kind.archive()))
        || CifarTfRecords.areIn(place, kind);
  }

  /** The archive or the unpacked folder for Python or MATLAB. */
  private Optional<String> otherVersion(Path folder) {
    return kind.otherVersions().stream()
        .filter(name -> folder.endsWith(name) || Files.exists(folder.resolve(name)))
        .findFirst();
  }
}
