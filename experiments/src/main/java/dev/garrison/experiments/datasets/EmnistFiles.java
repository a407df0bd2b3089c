package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * EMNIST's handwritten digits and letters from their IDX files, plain or .gz, or from the zip
 * archive in which these are published. They are looked for in the folder the user names; else in
 * {@code $GARRISON_DATA_DIR/emnist} and in {@code $GARRISON_DATA_DIR}; each time also where the
 * archive and torchvision put them; else in the user's cache folder, to which the archive is
 * downloaded. Any thread.
 */
public final class EmnistFiles {
  private static final String ARCHIVE = "gzip.zip";

  // The hash and the second address agree with tensorflow_datasets/url_checksums/emnist.txt of
  // github.com/tensorflow/datasets, and the first address with torchvision/datasets/mnist.py of
  // github.com/pytorch/vision.
  private static final Checksum CHECKSUM =
      Checksum.ofFile("fb9bb67e33772a9cc0b895e4ecf36d2cf35be8b709693c3564cea2a019fcda8e");
  private static final ImmutableList<URI> PUBLISHERS =
      ImmutableList.of(
          URI.create("https://biometrics.nist.gov/cs_links/EMNIST/"),
          URI.create("https://www.itl.nist.gov/iaui/vip/cs_links/EMNIST/"));

  private static final ImmutableList<String> WITHIN =
      ImmutableList.of("", "gzip", "raw", "EMNIST/raw");

  private final EmnistSplit split;
  private final DataSearch search;
  private final ImmutableList<URI> publishers;

  /** The characters of one split. */
  public EmnistFiles(EmnistSplit split) {
    this(split, UserFolders.ofThisMachine(), PUBLISHERS);
  }

  @VisibleForTesting
  EmnistFiles(EmnistSplit split, UserFolders user, ImmutableList<URI> publishers) {
    this.split = split;
    this.search =
        new DataSearch(
            new WantedFiles(
                "emnist",
                ARCHIVE + ", or " + String.join(", ", split.files()) + " (plain or .gz)",
                this::found),
            user);
    this.publishers = publishers;
  }

  /**
   * Finds, if need be downloads, and reads the files.
   *
   * @param dataDir the folder the user named
   * @throws UserException if files are missing, cannot be had, or are not sound; the message names
   *     them
   */
  public Split load(Optional<Path> dataDir) {
    Path folder = search.folder(dataDir);
    Path place = found(folder).orElse(folder);
    List<String> missing = missingIn(place);
    if (missing.isEmpty()) {
      return read(place);
    }
    Path archive = place.resolve(ARCHIVE);
    if (!Files.exists(archive)) {
      if (!search.isCache(folder)) {
        throw search.refusal(dataDir, place, "has no " + String.join(", ", missing));
      }
      archive = folder.resolve(ARCHIVE);
      search.download(List.of(new RemoteFile(ARCHIVE, publishers, CHECKSUM)));
    }
    return readArchive(archive);
  }

  private Optional<Path> found(Path folder) {
    return WITHIN.stream()
        .map(folder::resolve)
        .filter(place ->
            missingIn(place).size() < split.files().size() || Files.exists(place.resolve(ARCHIVE)))
        .findFirst();
  }

  private List<String> missingIn(Path folder) {
    return split.files().stream().filter(name -> file(folder, name).isEmpty()).toList();
  }

  private static Optional<Path> file(Path folder, String name) {
    return Stream.of(name, name + ".gz")
        .map(folder::resolve)
        .filter(Files::isRegularFile)
        .findFirst();
  }

  private Split readArchive(Path archive) {
    try (FileSystem zip = FileSystems.newFileSystem(archive)) {
      Path folder = zip.getPath("gzip");
      List<String> missing = missingIn(folder);
      if (!missing.isEmpty()) {
        throw new UserException("has no " + String.join(", ", missing));
      }
      return read(folder);
    } catch (UserException e) {
      throw fault(archive, e.getMessage(), e);
    } catch (IOException e) {
      throw fault(archive, "cannot be read: " + Reason.of(e), e);
    }
  }

  private static UserException fault(Path archive, String problem, Exception cause) {
    return new UserException(archive + ": " + problem, cause)
        .withRemedy("take it anew from " + PUBLISHERS.get(0).resolve(ARCHIVE));
  }

  private Split read(Path folder) {
    List<Path> files =
        split.files().stream().map(name -> file(folder, name).orElseThrow()).toList();
    return MnistReader.read(folder, files, split.images());
  }
}
