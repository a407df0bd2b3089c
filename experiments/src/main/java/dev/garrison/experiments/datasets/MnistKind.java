package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A data set that comes as four files with MNIST's names and sizes.
 *
 * @param experiment name of the experiment that reads it
 * @param mirrors addresses of folders that have the files
 */
record MnistKind(
    String experiment,
    String torchvisionFolder,
    ImmutableList<String> inCommon,
    ImmutableList<Path> installed,
    ImmutableList<URI> mirrors,
    ImmutableMap<MnistFile, String> sha256) {
  // The hashes are those of the unpacked files. They and MNIST's second address agree with mnist.rs
  // and fashion_mnist.rs in crates/dataset-ml/src/dataset of github.com/SomeB1oody/dataset-core.
  // MNIST's first address and Fashion-MNIST's second are in tensorflow_datasets/url_checksums of
  // github.com/tensorflow/datasets. Fashion-MNIST's first is in
  // keras/src/datasets/fashion_mnist.py of github.com/keras-team/keras.

  /** Handwritten digits (LeCun, Cortes, Burges). */
  static final MnistKind MNIST =
      new MnistKind(
          "mnist",
          "MNIST",
          ImmutableList.of("mnist", ""),
          ImmutableList.of(),
          ImmutableList.of(
              URI.create("https://storage.googleapis.com/cvdf-datasets/mnist/"),
              URI.create("https://ossci-datasets.s3.amazonaws.com/mnist/")),
          ImmutableMap.of(
              MnistFile.TRAIN_IMAGES,
              "ba891046e6505d7aadcbbe25680a0738ad16aec93bde7f9b65e87a2fc25776db",
              MnistFile.TRAIN_LABELS,
              "65a50cbbf4e906d70832878ad85ccda5333a97f0f4c3dd2ef09a8a9eef7101c5",
              MnistFile.TEST_IMAGES,
              "0fa7898d509279e482958e8ce81c8e77db3f2f8254e26661ceb7762c4d494ce7",
              MnistFile.TEST_LABELS,
              "ff7bcfd416de33731a308c3f266cc351222c34898ecbeaf847f06e48f7ec33f2"));

  /** Pieces of clothing (Xiao, Rasul, Vollgraf). */
  static final MnistKind FASHION_MNIST =
      new MnistKind(
          "fashion-mnist",
          "FashionMNIST",
          // Not the common data folder itself: files of these names that lie there are MNIST's.
          ImmutableList.of("fashion-mnist", "FashionMNIST/raw"),
          // Debian's package dataset-fashion-mnist
          ImmutableList.of(Path.of("/usr/share/datasets/fashion-mnist")),
          ImmutableList.of(
              URI.create("https://storage.googleapis.com/tensorflow/tf-keras-datasets/"),
              URI.create("http://fashion-mnist.s3-website.eu-central-1.amazonaws.com/")),
          ImmutableMap.of(
              MnistFile.TRAIN_IMAGES,
              "c59f468a2f672dc815687fe0f83887768d799fd8a3f3276145d20f83aa44d888",
              MnistFile.TRAIN_LABELS,
              "bad3541b69d912435c50bb6ba87bec294ff4f6a2e1246121d8633921760443d9",
              MnistFile.TEST_IMAGES,
              "5b4141f0afbad91edebe8549f8fcffe087ea10ca49f1dbef5c9a5cd8815ce37b",
              MnistFile.TEST_LABELS,
              "0402a96d92fd2663957122ceb108a494c5af83dab82d92729df917d7dec38c34"));

  /** Its four files, wherever people put them. */
  WantedFiles files() {
    return new WantedFiles(
        experiment,
        MnistFile.names(ImmutableList.copyOf(MnistFile.values())) + " (plain or .gz)",
        inCommon,
        installed,
        this::found);
  }

  private Optional<Path> found(Path folder) {
    return ImmutableList.of("", "raw", torchvisionFolder + "/raw").stream()
        .map(folder::resolve)
        .filter(place -> MnistFile.missingIn(place).size() < MnistFile.values().length)
        .findFirst();
  }

  /** Checksum of a file's uncompressed bytes. */
  Checksum checksum(MnistFile file) {
    return Checksum.ofUnpacked(sha256.get(file));
  }

  /** The data set that a file belongs to, if its uncompressed bytes are known. */
  static Optional<MnistKind> of(MnistFile file, String sha256) {
    return Stream.of(MNIST, FASHION_MNIST)
        .filter(kind -> kind.sha256.get(file).equals(sha256))
        .findFirst();
  }
}
