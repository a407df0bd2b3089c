package dev.garrison.experiments.datasets;

import dev.garrison.core.UserException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Reads small images from a TFRecord file into memory: examples with the features {@code
 * image/encoded}, a JPEG or PNG image, and {@code image/class/label}, from 0 on.
 */
record RecordedBlock(String experiment, Path file, int classes) {
  private static final Logger LOG = LogManager.getLogger();
  private static final String LABEL = "image/class/label";

  /** An example on its way, and where it is in its file. */
  private record Found(long offset, byte[] record, byte label) {}

  /**
   * Reads a whole file, decoding several images at a time.
   *
   * @param experiment named in messages
   * @param classes number of classes
   * @throws UserException if the file or one of its images is not sound
   */
  static ImageBlock read(String experiment, Path file, int classes) {
    return new RecordedBlock(experiment, file, classes).read();
  }

  private ImageBlock read() {
    List<Found> examples = new ArrayList<>();
    TfRecords.visit(
        file,
        (offset, length, data) ->
            examples.add(example(offset, data.readNBytes(Math.toIntExact(length)))));
    int count = examples.size();
    if (count == 0) {
      throw new UserException("%s: %s: has no images".formatted(experiment, file));
    }
    ImageBlock block = new ImageBlock(new byte[count * ImageBlock.BYTES], new byte[count]);
    try (ImageDecoder decoder = new ImageDecoder()) {
      IntStream.range(0, count)
          .parallel()
          .forEach(i -> {
            block.labels()[i] = examples.get(i).label();
            decode(decoder, examples.get(i), block.pixels(), i * ImageBlock.BYTES);
          });
    }
    return block;
  }

  private Found example(long offset, byte[] record) {
    OptionalLong label;
    try {
      label = LabelReader.read(new ByteArrayInputStream(record), record.length, LABEL);
    } catch (IOException e) {
      throw fault(offset, "is no tf.train.Example", e);
    }
    if (label.isEmpty()) {
      throw fault(offset, "has no integer " + LABEL, null);
    }
    long number = label.getAsLong();
    if (number < 0 || number >= classes) {
      throw fault(offset, "has label %d, expected 0 to %d".formatted(number, classes - 1), null);
    }
    return new Found(offset, record, (byte) number);
  }

  private void decode(ImageDecoder decoder, Found example, byte[] pixels, int to) {
    boolean fits;
    try {
      fits = decoder.decode(example.record(), pixels, to);
    } catch (RuntimeException e) {
      // What TensorFlow throws has no type in common, and its words are for programmers.
      LOG.debug("{}", file, e);
      throw fault(example.offset(), "has no sound JPEG or PNG image", e);
    }
    if (!fits) {
      throw fault(example.offset(), "has an image of another size than 32x32", null);
    }
  }

  private UserException fault(long offset, String problem, Throwable cause) {
    return new UserException(
        "%s: %s: the record at byte %d %s".formatted(experiment, file, offset, problem), cause);
  }
}
