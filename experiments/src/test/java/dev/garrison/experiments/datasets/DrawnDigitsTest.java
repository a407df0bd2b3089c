package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DrawnDigitsTest {
  private static final Split DATA = DrawnDigits.shared();

  @Test
  void hasTheSizesAndTheShapeItPromises() {
    assertEquals(10_000, DATA.train().size());
    assertEquals(2_000, DATA.test().size());
    assertEquals(new DataShape(ImmutableList.of(28, 28, 1), 10), DATA.train().shape());
  }

  @Test
  void everyDigitComesEquallyOften() {
    for (Dataset data : new Dataset[] {DATA.train(), DATA.test()}) {
      int[] counts = new int[10];
      for (int i = 0; i < data.size(); i++) {
        counts[(int) data.target(i)]++;
      }
      for (int count : counts) {
        assertEquals(data.size() / 10, count);
      }
    }
  }

  @Test
  @Tag("gate")
  void imagesNeverChange() {
    // Whoever changes the drawing on purpose measures the models' accuracy anew, then this.
    assertEquals(
        "6b2dc86b44378f9fe983ce3816cbc526183341602db1e34930faccfffc152d2a",
        sha256(DATA.train()).toString());
    assertEquals(
        "5bd1833bdc72213ef7c673faa39a37849d42aa0eb48fc22d63be791fff862b9e",
        sha256(DATA.test()).toString());
  }

  @Test
  @Tag("gate")
  void drawingAgainGivesTheSameImages() {
    assertEquals(sha256(DATA.test()), sha256(DrawnDigits.draw().test()));
  }

  @Test
  @Tag("gate")
  void noTestImageIsATrainingImage() {
    Set<HashCode> images = new HashSet<>();
    for (Dataset data : new Dataset[] {DATA.train(), DATA.test()}) {
      for (int i = 0; i < data.size(); i++) {
        Hasher hasher = Hashing.sha256().newHasher();
        putPixels(hasher, data, i);
        images.add(hasher.hash());
      }
    }
    assertEquals(12_000, images.size());
  }

  @Test
  void everyImageHasInkOnItsMiddleAndPaperAtItsCorners() {
    Batch batch = new Batch(DATA.train().shape(), 1);
    for (int i = 0; i < DATA.train().size(); i++) {
      DATA.train().read(i, batch, 0);
      double middle = 0;
      for (int row = 4; row < 24; row++) {
        for (int column = 4; column < 24; column++) {
          middle += batch.inputs()[row * 28 + column];
        }
      }
      float[] pixels = batch.inputs();
      double corners = pixels[0] + pixels[27] + pixels[27 * 28] + pixels[783];
      assertTrue(middle > 8, "image " + i + " has ink " + middle);
      // Noise alone: four values of at most 0.16 · 2·sqrt(3).
      assertTrue(corners < 2.22, "image " + i + " has corners " + corners);
    }
  }

  @Test
  @Tag("long")
  void aLinearModelLearnsButStaysBelow95Percent() {
    // The bounds are the promise of this data set; measured: 0.88 after so few epochs, 0.91 at
    // most.
    double accuracy = LinearModel.train(DATA.train(), 8).accuracy(DATA.test());
    assertTrue(accuracy > 0.8 && accuracy < 0.95, "accuracy " + accuracy);
  }

  private static HashCode sha256(Dataset data) {
    Hasher hasher = Hashing.sha256().newHasher();
    for (int i = 0; i < data.size(); i++) {
      hasher.putByte((byte) data.target(i));
      putPixels(hasher, data, i);
    }
    return hasher.hash();
  }

  private static void putPixels(Hasher hasher, Dataset data, int index) {
    Batch batch = new Batch(data.shape(), 1);
    data.read(index, batch, 0);
    for (float value : batch.inputs()) {
      hasher.putByte((byte) Math.round(255 * value));
    }
  }
}
