package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** CIFAR's images in TFRecord files, as TF-Slim's scripts name them. */
final class CifarTfRecords {
  private CifarTfRecords() {}

  /** What the files are called, for messages. */
  static String names(CifarKind kind) {
    return "%1$s_train*.tfrecord and %1$s_test*.tfrecord".formatted(kind.experiment());
  }

  /** Whether a folder has files of both kinds. */
  static boolean areIn(Path folder, CifarKind kind) {
    return !files(folder, kind, "train").isEmpty() && !files(folder, kind, "test").isEmpty();
  }

  /**
   * Reads all files.
   *
   * @throws UserException if one is not sound, or has no such labels
   */
  static ImageBlocks read(Path folder, CifarKind kind) {
    if (kind.equals(CifarKind.CIFAR100_COARSE)) {
      throw new UserException(
              "%s: %s: TFRecord files have fine labels only".formatted(kind.experiment(), folder))
          .withRemedy("take labels:fine, or " + kind.archive());
    }
    return new ImageBlocks(blocks(folder, kind, "train"), blocks(folder, kind, "test"));
  }

  private static ImmutableList<ImageBlock> blocks(Path folder, CifarKind kind, String split) {
    return files(folder, kind, split).stream()
        .map(file -> RecordedBlock.read(kind.experiment(), file, kind.classes()))
        .collect(ImmutableList.toImmutableList());
  }

  private static List<Path> files(Path folder, CifarKind kind, String split) {
    String name = kind.experiment() + "_" + split + ".*\\.tfrecords?" + CompressedRecords.SUFFIX;
    return Files.isDirectory(folder) ? RecordFiles.in(folder, Pattern.compile(name)) : List.of();
  }
}
