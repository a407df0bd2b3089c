package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Puts a file of 28×28 images and a file of their labels together. */
final class MnistReader {
  private static final RecentFiles RECENT = new RecentFiles();

  private MnistReader() {}

  /**
   * Reads training images, their labels, test images and their labels, several at a time.
   *
   * @param kind how they are kept
   * @throws UserException if one is not sound or they do not belong together
   */
  static Split read(Path folder, List<Path> files, IdxImages kind) {
    ImmutableList<Dataset> both =
        AllFiles.map(
            Lists.partition(files, 2),
            pair -> RECENT.get(pair, kind, () -> decode(pair.get(0), pair.get(1), kind)));
    return new Split(both.get(0), both.get(1), Optional.of(folder));
  }

  private static Dataset decode(Path imagesPath, Path labelsPath, IdxImages kind) {
    ImmutableList<IdxFile> files =
        AllFiles.map(
            List.of(imagesPath, labelsPath),
            path -> IdxFile.read(path, path.equals(imagesPath) ? 3 : 1));
    IdxFile images = files.get(0);
    IdxFile labels = files.get(1);
    int rows = images.dimensions().get(1);
    int columns = images.dimensions().get(2);
    if (rows != IdxImages.SIDE || columns != IdxImages.SIDE) {
      throw new UserException(
          "%s: expected images of 28x28 pixels, got %dx%d".formatted(imagesPath, rows, columns));
    }
    if (labels.count() != images.count()) {
      throw new UserException(
          "%s: expected %d labels, one for each image of %s, got %d"
              .formatted(labelsPath, images.count(), imagesPath.getFileName(), labels.count()));
    }
    number(labelsPath, labels.values(), kind);
    if (kind.transposed()) {
      IdxImages.transpose(images.values());
    }
    return new ImageDataset(
        new DataShape(ImmutableList.of(rows, columns, 1), kind.classes()),
        images.values(),
        labels.values());
  }

  /** Makes class numbers of labels, in place. */
  private static void number(Path file, byte[] labels, IdxImages kind) {
    for (int i = 0; i < labels.length; i++) {
      int label = labels[i] & 0xff;
      int number = label - kind.firstLabel();
      if (number < 0 || number >= kind.classes()) {
        throw new UserException(
            "%s: expected labels %d to %d, got %d at position %d"
                .formatted(
                    file, kind.firstLabel(), kind.firstLabel() + kind.classes() - 1, label, i));
      }
      labels[i] = (byte) number;
    }
  }
}
