package dev.garrison.experiments.datasets;

import com.google.common.annotations.VisibleForTesting;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Reason;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.net.Downloads;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.images.FolderOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Photos of five kinds of flowers: TF-Slim's TFRecord files, or the publisher's folder {@code
 * flower_photos} or archive of it, of which 350 of 3,670 photos are for tests, drawn once and for
 * all. They are looked for in the folder the user names, else in {@code $GARRISON_DATA_DIR/flowers}
 * if there is one, else in the user's cache folder, which is filled by download. Any thread.
 */
public final class FlowerFiles {

  // The address and the hash agree with tensorflow_datasets/url_checksums/tf_flowers.txt of
  // github.com/tensorflow/datasets.
  private static final URI SOURCE =
      URI.create("http://download.tensorflow.org/example_images/flower_photos.tgz");
  private static final String SHA256 =
      "4c54ace7911aaffe13a365c34f650e71dd5bf1be0a58b464e5a7183e3e595d9c";

  private static final String PHOTOS = "flower_photos";
  private static final String ARCHIVE = PHOTOS + ".tgz";
  private static final String NEEDS =
      "needs the folder flower_photos with CLASS/*.jpg, the archive flower_photos.tgz, or TFRecord"
          + " files flowers_train* and flowers_validation*";
  private static final double TEST_SHARE = 350.0 / 3670;

  private final Optional<Path> common;
  private final Path cache;
  private final URI source;
  private final String sha256;

  /** Places of this machine's user. */
  public FlowerFiles() {
    this(System.getenv(), CacheFolder.ofThisMachine(), SOURCE, SHA256);
  }

  @VisibleForTesting
  FlowerFiles(Map<String, String> environment, Path cacheRoot, URI source, String sha256) {
    this.common =
        UserFolders.of(environment, cacheRoot)
            .common()
            .map(all -> all.resolve("flowers"))
            .filter(Files::isDirectory);
    this.cache = cacheRoot.resolve("flowers");
    this.source = source;
    this.sha256 = sha256;
  }

  /**
   * Finds the photos; downloads and unpacks them if need be.
   *
   * @param dataDir the folder the user named
   * @param side height and width of examples
   * @throws UserException if there are none, or they cannot be had; says what to do
   */
  public Split load(Optional<Path> dataDir, int side) {
    Path folder = dataDir.or(() -> common).orElse(cache);
    if (SlimFiles.areIn(folder)) {
      return SlimFiles.load("flowers", folder, side, Optional.of("validation"), true);
    }
    Optional<Path> photos = photos(folder);
    if (photos.isEmpty() && !Files.exists(folder.resolve(ARCHIVE))) {
      if (!folder.equals(cache)) {
        throw new UserException(
            "flowers: %s: %s; %s".formatted(folder, NEEDS, FolderListing.of(folder)));
      }
      download();
    }
    return divided(photos.orElseGet(() -> unpacked(folder)), side);
  }

  /** The folder with a folder for each class. */
  private static Optional<Path> photos(Path folder) {
    return Stream.of(folder.resolve(PHOTOS), folder)
        .filter(Files::isDirectory)
        .filter(place -> FolderImages.folders(place).size() > 1)
        .findFirst();
  }

  private void download() {
    Downloads.announce();
    try {
      Files.createDirectories(cache);
      new Download(Download.PATIENCE)
          .fetch(source, cache.resolve(ARCHIVE), Checksum.ofFile(sha256));
    } catch (IOException e) {
      throw new UserException("flowers: cannot download %s: %s".formatted(source, Reason.of(e)), e)
          .withRemedy(
              "put %s into %s, or name its folder with data-dir:PATH".formatted(ARCHIVE, cache));
    }
  }

  /** Unpacks beside the archive, in one go: nobody sees some of the photos. */
  static Path unpacked(Path folder) {
    Path archive = folder.resolve(ARCHIVE);
    Path photos = folder.resolve(PHOTOS);
    try {
      Path part = Files.createTempDirectory(folder, "." + PHOTOS);
      try {
        TarArchive.unpack(archive, part);
        Durable.publish(part.resolve(PHOTOS), photos);
      } catch (IOException e) {
        // Another node with the same home may have been faster
        if (!photos(folder).equals(Optional.of(photos))) {
          throw e;
        }
      } finally {
        Durable.discard(part);
      }
      return photos;
    } catch (IOException e) {
      throw new UserException(
          "flowers: %s: cannot be unpacked: %s; unpack it into a folder of your own, and name that with data-dir:PATH"
              .formatted(archive, Reason.of(e)),
          e);
    }
  }

  private static Split divided(Path photos, int side) {
    ImmutableList<String> classes = FolderImages.folders(photos);
    FolderImages all = FolderImages.list(photos, classes);
    int[] order = IntStream.range(0, all.size()).toArray();
    Draws.shuffle(order, new Seed(0).derive("test photos").random());
    int cut = Math.max(1, (int) Math.round(all.size() * TEST_SHARE));
    int[] test = Arrays.copyOf(order, cut);
    int[] train = Arrays.copyOfRange(order, cut, order.length);
    Arrays.sort(test);
    Arrays.sort(train);
    return EncodedImageDataset.split(
        all.only(train), all.only(test), classes.size(), side, photos, FolderOptions.DEFAULTS);
  }
}
