package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import java.net.URI;
import java.util.stream.Stream;

/**
 * A CIFAR data set (Krizhevsky 2009), and what its binary version is like.
 *
 * @param experiment name of the experiment that reads it
 * @param folder the folder in the archive
 * @param sha256 of the archive, in hexadecimal
 * @param train names of the files of training images, in their order
 * @param labelBytes labels before each image, a byte each
 * @param labelAt which of them is the class
 */
record CifarKind(
    String experiment,
    String title,
    String folder,
    String sha256,
    ImmutableList<String> train,
    String test,
    int labelBytes,
    int labelAt,
    int classes) {
  // The first address and the hashes agree with cifar10.txt and cifar100.txt in
  // tensorflow_datasets/url_checksums of github.com/tensorflow/datasets.

  /** Ten classes. */
  static final CifarKind CIFAR10 =
      new CifarKind(
          "cifar10",
          "cifar-10",
          "cifar-10-batches-bin",
          "c4a38c50a1bc5f3a1c5537f2155ab9d68f9f25eb1ed8d9ddda3db29a59bca1dd",
          ImmutableList.of(
              "data_batch_1.bin",
              "data_batch_2.bin",
              "data_batch_3.bin",
              "data_batch_4.bin",
              "data_batch_5.bin"),
          "test_batch.bin",
          1,
          0,
          10);

  /** A hundred classes. */
  static final CifarKind CIFAR100 =
      new CifarKind(
          "cifar100",
          "cifar-100",
          "cifar-100-binary",
          "58a81ae192c23a4be8b1804d68e518ed807d710a4eb253b1f2a199162a40d8ec",
          ImmutableList.of("train.bin"),
          "test.bin",
          2,
          1,
          100);

  /** The same images in twenty groups of five classes. */
  static final CifarKind CIFAR100_COARSE =
      new CifarKind(
          CIFAR100.experiment,
          CIFAR100.title,
          CIFAR100.folder,
          CIFAR100.sha256,
          CIFAR100.train,
          CIFAR100.test,
          2,
          0,
          20);

  /** The publisher's two addresses, in the order in which a download tries them. */
  static final ImmutableList<URI> PUBLISHERS =
      ImmutableList.of(
          URI.create("https://www.cs.toronto.edu/~kriz/"),
          URI.create("https://cave.cs.toronto.edu/kriz/"));

  /** The archive of the binary version. */
  String archive() {
    return title + "-binary.tar.gz";
  }

  /** Archives and folders of the versions for other programs, which have other formats. */
  ImmutableList<String> otherVersions() {
    return ImmutableList.of(
        title + "-python.tar.gz",
        title + "-matlab.tar.gz",
        title + "-batches-py",
        title + "-batches-mat",
        title + "-python",
        title + "-matlab");
  }

  /** Where the archive is published. */
  URI address() {
    return PUBLISHERS.get(0).resolve(archive());
  }

  /** All files of images. */
  ImmutableList<String> files() {
    return Stream.concat(train.stream(), Stream.of(test)).collect(ImmutableList.toImmutableList());
  }
}
