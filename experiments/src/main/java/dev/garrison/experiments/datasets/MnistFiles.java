package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The MNIST handwritten digits, or Fashion-MNIST, from their original IDX files, plain or .gz. They
 * are looked for in the folder the user names; else in {@code $GARRISON_DATA_DIR/mnist} and in
 * {@code $GARRISON_DATA_DIR}; each time also in {@code raw} and {@code MNIST/raw} within, where
 * torchvision puts them; else in the user's cache folder, which is filled by download. Any other
 * data in the same format (28×28 images, at most ten classes) is read as well from a folder of the
 * user's, but not one of the two for the other. Any thread.
 */
public final class MnistFiles {
  private final MnistKind kind;
  private final DataSearch search;
  private final ImmutableList<URI> mirrors;

  /** MNIST, in the places and from the mirrors of this machine's user. */
  public MnistFiles() {
    this(MnistKind.MNIST);
  }

  /** Fashion-MNIST: names and sizes of its files are those of MNIST's. */
  public static MnistFiles ofFashion() {
    return new MnistFiles(MnistKind.FASHION_MNIST);
  }

  private MnistFiles(MnistKind kind) {
    this(kind, UserFolders.ofThisMachine(), kind.mirrors());
  }

  @VisibleForTesting
  MnistFiles(MnistKind kind, UserFolders user, ImmutableList<URI> mirrors) {
    this.kind = kind;
    this.search = new DataSearch(kind.files(), user);
    this.mirrors = mirrors;
  }

  /**
   * Finds, if need be downloads, and reads the files, several at a time.
   *
   * @param dataDir the folder the user named
   * @throws UserException if files are missing, cannot be had, or are not sound; the message names
   *     them
   */
  public Split load(Optional<Path> dataDir) {
    Path folder = folder(dataDir);
    List<Path> files =
        Stream.of(MnistFile.values()).map(file -> file.in(folder).orElseThrow()).toList();
    Split split = MnistReader.read(folder, files, IdxImages.MNIST);
    refuseOthers(folder);
    return split;
  }

  /**
   * Where the files are looked for, or put if they have to be downloaded.
   *
   * @param dataDir the folder the user named
   */
  public Path place(Optional<Path> dataDir) {
    return search.place(dataDir);
  }

  private Path folder(Optional<Path> dataDir) {
    Path folder = search.folder(dataDir);
    List<MnistFile> missing = MnistFile.missingIn(folder);
    if (search.isCache(folder)) {
      search.download(missing.stream().map(this::published).toList());
    } else if (!missing.isEmpty()) {
      throw search.refusal(dataDir, folder, "has no " + MnistFile.names(missing));
    }
    return folder;
  }

  private RemoteFile published(MnistFile file) {
    return new RemoteFile(file.fileName() + ".gz", mirrors, kind.checksum(file));
  }

  /** Tells by their labels that files are those of another data set with the same names. */
  private void refuseOthers(Path folder) {
    for (MnistFile labels : List.of(MnistFile.TRAIN_LABELS, MnistFile.TEST_LABELS)) {
      Path file = labels.in(folder).orElseThrow();
      Optional<MnistKind> other = MnistKind.of(labels, sha256(file));
      if (other.isPresent() && !other.get().equals(kind)) {
        throw new UserException(
                "%s: %s: is a file of %s"
                    .formatted(kind.experiment(), file, other.get().experiment()))
            .withRemedy(
                "take the experiment %s, or name the folder of %s with data-dir:PATH"
                    .formatted(other.get().experiment(), kind.experiment()));
      }
    }
  }

  private static String sha256(Path file) {
    return UncheckedIo.read(file, () -> Checksum.sha256(file, file.toString().endsWith(".gz")));
  }
}
