package dev.garrison.experiments.datasets;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.apache.logging.log4j.LogManager;

/** Finds PNG images of 16 bits that lose their content when only the upper 8 are decoded. */
final class DimImages {
  private static final int HEADER_BYTES = 25;
  private static final long PNG = 0x89504e470d0a1a0aL;
  private static final long MOST_PIXELS = 1 << 25;
  private static final int DECODED = 8;

  /** Scanners often fill 12 bits, which leaves 16 levels. */
  private static final int LEAST_SPAN = 1 << 12;

  private DimImages() {}

  /** A warning if the first images of 16 bits among some files all lie in a narrow range. */
  static Optional<String> warning(Stream<Path> files) {
    IntSummaryStatistics values = new IntSummaryStatistics();
    List<Path> deep = new ArrayList<>();
    for (Iterator<Path> all = files.iterator(); all.hasNext() && deep.size() < DECODED; ) {
      Path file = all.next();
      decode(file)
          .ifPresent(image -> {
            deep.add(file);
            add(image, values);
          });
    }
    return deep.isEmpty() || values.getMax() - values.getMin() >= LEAST_SPAN
        ? Optional.empty()
        : Optional.of(
            "%s: images like this have 16 bits but values of only %d to %d, and just the upper 8 bits are read, so their content is lost in part or whole; stretch them to the full range, or give them as arrays in an .npz file"
                .formatted(deep.get(0), values.getMin(), values.getMax()));
  }

  private static void add(BufferedImage image, IntSummaryStatistics values) {
    int[] row = new int[image.getWidth()];
    for (int band = 0; band < image.getColorModel().getNumColorComponents(); band++) {
      for (int y = 0; y < image.getHeight(); y++) {
        IntStream.of(image.getRaster().getSamples(0, y, row.length, 1, band, row)).forEach(values);
      }
    }
  }

  /** Empty for other images, and for a damaged one, which training reports. */
  private static Optional<BufferedImage> decode(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      // The signature, a chunk's length and type, and then width, height and depth
      ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(HEADER_BYTES), HEADER_BYTES));
      boolean deep =
          header.getLong(0) == PNG
              && header.get(24) == 16
              && (long) header.getInt(16) * header.getInt(20) <= MOST_PIXELS;
      return deep ? Optional.ofNullable(ImageIO.read(file.toFile())) : Optional.empty();
    } catch (IOException e) {
      LogManager.getLogger().debug("{}: its depth cannot be checked", file, e);
      return Optional.empty();
    }
  }
}
