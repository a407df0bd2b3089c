package dev.garrison.runner.shortform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dev.garrison.runner.scenarios.Runs;
import dev.garrison.testing.Outcome;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShortFormImagesTest {
  @TempDir private Path folder;

  /** Writes wide images, whose class shows only at the left edge. */
  private void writeImages(String part) throws IOException {
    Files.createDirectories(folder.resolve("images/__MACOSX"));
    for (int k = 0; k < 20; k++) {
      BufferedImage image = new BufferedImage(32, 8, BufferedImage.TYPE_INT_RGB);
      image.setRGB(31, 0, k);
      for (int pixel = 0; pixel < 64; pixel++) {
        image.setRGB(pixel / 8, pixel % 8, k % 2 * 0xffffff);
      }
      Path label = Files.createDirectories(folder.resolve("images/" + part + k % 2));
      ImageIO.write(image, "png", label.resolve(k + ".png").toFile());
    }
  }

  private Outcome train(String options) {
    Outcome outcome =
        Runs.run(
            Splitter.on(' ')
                .splitToStream(
                    "@images --no-progress --nb-workers 1 --experiment-args image-size:8 "
                        + options)
                .map(word -> word.replace("@", folder + "/"))
                .toList());
    assertEquals(0, outcome.status(), outcome.err());
    return outcome;
  }

  @Test
  @Tag("gate")
  void seesTheEdgesOfImagesUnlessItsWeightsExpectTheMiddle() throws IOException {
    writeImages("");
    Outcome whole = train("--max-step 60 --checkpoint-dir - --export-dir @whole");
    assertTrue(whole.out().contains("resize:stretch,split:inputs"), whole.out());
    assertEquals(1, whole.result("top1-X-acc"));
    Outcome middle =
        train("resize:center-crop --max-step 60 --checkpoint-dir - --export-dir @middle");
    assertEquals(0.5, middle.result("top1-X-acc"));
    assertTrue(middle.err().contains("only copies of one image"), middle.err());

    String again = "--max-step 1 --checkpoint-dir - --init-from @";
    assertTrue(train(again + "whole").out().contains("resize:stretch"));
    assertFalse(train(again + "middle").out().contains("resize:stretch"));
  }

  @Test
  void warnsOnceOfCopiesInTheUsersOwnTestPart() throws IOException {
    writeImages("train/");
    writeImages("val/");
    String err = train("--max-step 1 --checkpoint-dir -").err();
    assertEquals(
        1,
        err.lines().filter(line -> line.contains("20 of 20 test images are copies")).count(),
        err);
  }
}
