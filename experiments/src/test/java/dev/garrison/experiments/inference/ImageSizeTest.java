package dev.garrison.experiments.inference;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.Scaling;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageSizeTest {
  private static final ImageInputs INPUTS =
      new ImageInputs(
          16, 16, ImmutableList.of(new Scaling(0, 1)), ImageInputs.Resize.STRETCH, false);

  private static byte[] image(String format) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ImageIO.write(new BufferedImage(30, 7, BufferedImage.TYPE_INT_RGB), format, bytes);
    return bytes.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(strings = {"png", "jpeg"})
  void aHeaderGivesTheSizeOrNothingIfItIsCutShort(String format) throws IOException {
    byte[] file = image(format);
    assertEquals(210, ImageSize.statedPixels(file));
    for (int length = 0; length < file.length; length++) {
      assertEquals(0, ImageSize.statedPixels(Arrays.copyOf(file, length)) % 210);
    }
  }

  @Test
  void aHugeImageIsCalledLargeAndNotDamaged(@TempDir Path folder) throws IOException {
    byte[] bytes = image("png");
    ByteBuffer.wrap(bytes).putInt(16, 30_000).putInt(20, 30_000);
    Path file = Files.write(folder.resolve("huge.png"), bytes);
    try (ImageEncoder encoder = new ImageEncoder(INPUTS, true)) {
      UserException e = assertThrows(UserException.class, () -> encoder.encode(file));
      assertEquals(file + ": has more than 64 megapixels; scale it down", e.getMessage());
    }
  }
}
