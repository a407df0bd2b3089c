package dev.garrison.results.figures;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import javax.imageio.ImageIO;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpaquePngTest {
  private static final int SIGNATURE_AND_HEADER = 33;

  @ParameterizedTest
  @CsvSource({"1, 1", "7, 3", "2, 300"})
  void agreesWithImageIo(int width, int height) throws IOException {
    int[] pixels =
        new SplittableRandom(1).ints((long) width * height).map(rgb -> rgb | 0xff000000).toArray();
    BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_3BYTE_BGR);
    image.setRGB(0, 0, width, height, pixels, 0, width);

    byte[] png = OpaquePng.encode(image);

    BufferedImage read = ImageIO.read(new ByteArrayInputStream(png));
    assertArrayEquals(pixels, read.getRGB(0, 0, width, height, null, 0, width));
    // ImageIO's reader ignores checksums, so the header's is compared with that of its writer.
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    ImageIO.write(image, "png", expected);
    assertArrayEquals(
        Arrays.copyOf(expected.toByteArray(), SIGNATURE_AND_HEADER),
        Arrays.copyOf(png, SIGNATURE_AND_HEADER));
  }
}
