package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.images.ImageArguments;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;

/** ImageNet's kind of TFRecord files, for a caller that keeps their index on disk. */
public final class StreamedRecords {
  private StreamedRecords() {}

  /**
   * An image.
   *
   * @param file that is {@link #seekable}
   * @param offset of its record
   * @param label its class, from 0 on
   */
  public record Place(Path file, long offset, int label) {}

  /** A folder's files of training images. */
  public static List<Path> trainingFiles(Path folder) {
    return ImagenetFiles.records(folder, "train", ImagenetFiles.TRAIN);
  }

  /** A file, or a folder's files of test images. */
  public static List<Path> testFiles(Path path) {
    return Files.isDirectory(path)
        ? ImagenetFiles.records(path, "validation", ImagenetFiles.TEST)
        : List.of(path);
  }

  /** The schema of square images with numbered classes. */
  public static Schema schema(int side, int classes, ImageArguments.Fit fit) {
    ImageInputs inputs = new ImageInputs(side, side, ImageOps.SCALING, fit.resize(), false);
    return new Schema(inputs, Label.of(new DataShape(inputs.shape(), classes)));
  }

  /** Hands over each record's offset and class. */
  public static void scan(Path file, int firstLabel, ObjIntConsumer<Long> sink) {
    TfRecords.visit(
        file,
        (offset, length, data) ->
            sink.accept(offset, RecordImages.label(file, offset, length, data, firstLabel)));
  }

  /** The file itself, or its unpacked copy in a cache, which is made again if it is damaged. */
  public static Path seekable(Path file, Path cache) {
    return CompressedRecords.verified(file, cache);
  }

  /** The images of {@link #testFiles}. */
  public static Dataset test(Path path, int firstLabel, Schema schema) {
    DataShape shape = schema.shape();
    ImmutableList<Path> files = ImmutableList.copyOf(testFiles(path));
    if (files.isEmpty()) {
      throw new UserException(path + ": has no validation*.tfrecord; name a TFRecord file");
    }
    RecordImages images = RecordImages.index(files, firstLabel, ImmutableList.of());
    if (images.largestLabel() >= shape.classes()) {
      throw new UserException(
          "%s: has a label beyond the schema's %d classes; correct one of them"
              .formatted(path, shape.classes()));
    }
    return new EncodedImageDataset(shape, images, false, ((ImageInputs) schema.inputs()).resize());
  }

  /** Streams images whose places are looked up when they are needed. */
  public static BatchStream stream(
      int size, IntFunction<Place> places, BatchPlan plan, boolean augmented, ImageInputs inputs) {
    return ImageCache.SHARED.stream(
        new LookedUp(size, places), plan, Framing.of(inputs.resize(), augmented), inputs.height());
  }

  private record LookedUp(int size, IntFunction<Place> places) implements ImagePlaces {
    @Override
    public String file(int index) {
      return places.apply(index).file().toString();
    }

    @Override
    public long offset(int index) {
      return places.apply(index).offset();
    }

    @Override
    public int label(int index) {
      return places.apply(index).label();
    }
  }
}
