package dev.garrison.runner.figures;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;

class PngTest {
  private final BufferedImage image = new BufferedImage(37, 11, BufferedImage.TYPE_INT_ARGB);

  @Test
  void everyPixelComesBack() throws IOException {
    int[] pixels = new SplittableRandom(1).ints(37 * 11).toArray();
    image.setRGB(0, 0, 37, 11, pixels, 0, 37);
    BufferedImage read = ImageIO.read(new ByteArrayInputStream(Png.of(image)));
    assertArrayEquals(pixels, read.getRGB(0, 0, 37, 11, null, 0, 37));
  }

  @Test
  void theHeaderAndItsChecksumAreThoseOfImageIo() throws IOException {
    ByteArrayOutputStream theirs = new ByteArrayOutputStream();
    ImageIO.write(image, "png", theirs);
    assertArrayEquals(Arrays.copyOf(theirs.toByteArray(), 33), Arrays.copyOf(Png.of(image), 33));
  }
}
