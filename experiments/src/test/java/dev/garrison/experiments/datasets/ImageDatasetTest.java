package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchSampler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageDatasetTest {
  private static final DataShape SHAPE = new DataShape(ImmutableList.of(1, 2, 1), 200);

  @Test
  void readsBytesAsUnsignedShares() {
    ImageDataset data =
        new ImageDataset(SHAPE, new byte[] {0, 1, (byte) 255, (byte) 128}, new byte[] {3, 4});
    Batch batch = new Batch(SHAPE, 2);
    data.read(1, batch, 0);
    data.read(0, batch, 1);
    assertArrayEquals(new float[] {1, 128 / 255f, 0, 1 / 255f}, batch.inputs());
    assertArrayEquals(new float[] {4, 3}, batch.targets());
  }

  @Test
  void canBeReadAsOtherValues() {
    ImageDataset data = new ImageDataset(SHAPE, new byte[] {0, (byte) 255}, new byte[] {3});
    Batch batch = new Batch(SHAPE, 1);
    data.scaled(0.5, 0.25).read(0, batch, 0);
    assertArrayEquals(new float[] {-2, 2}, batch.inputs());
  }

  @Test
  void labelsAreUnsigned() {
    ImageDataset data = new ImageDataset(SHAPE, new byte[2], new byte[] {(byte) 199});
    Batch batch = new Batch(SHAPE, 1);
    data.read(0, batch, 0);
    assertEquals(199, data.target(0));
    assertEquals(199, batch.targets()[0]);
  }

  @Test
  void refusesPixelsThatDoNotMatchTheLabels() {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class,
            () -> new ImageDataset(SHAPE, new byte[3], new byte[2]));
    assertEquals(
        "pixels: expected 2 for each of at least 1 label, got 3 pixels and 2 labels",
        e.getMessage());
  }

  @Test
  void refusesLabelsBeyondTheClasses() {
    IllegalArgumentException e =
        assertThrows(
            IllegalArgumentException.class,
            () -> new ImageDataset(SHAPE, new byte[4], new byte[] {0, (byte) 200}));
    assertEquals("labels[1]: expected 0 to 199, got 200", e.getMessage());
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "0.5, 0.5", "0.1307, 0.3081"})
  void streamsRoundEveryLevelOnce(double mean, double std) {
    DataShape shape = new DataShape(ImmutableList.of(256), 3);
    byte[] pixels = new byte[512];
    float[] expected = new float[256];
    for (int level = 0; level < 256; level++) {
      pixels[256 + level] = (byte) level;
      expected[level] = (float) ((level / 255.0 - mean) / std);
    }
    Batch batch = new Batch(shape, 2);
    try (BatchSampler sampler =
        new BatchSampler(
            new ImageDataset(shape, pixels, new byte[] {1, 2}).scaled(mean, std),
            new int[] {1},
            new Seed(1))) {
      sampler.fill(0, batch);
    }
    assertArrayEquals(Floats.concat(expected, expected), batch.inputs());
    assertArrayEquals(new float[] {2, 2}, batch.targets());
  }
}
