package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class MixingTilesTest {
  @Property(tries = 40, seed = "20261225")
  void giveTheBitsOfEachMeanByItself(
      @ForAll long seed, @ForAll @IntRange(min = 1, max = 130) int n) {
    SplittableRandom random = new SplittableRandom(seed);
    int d = 2 * MixingTiles.PART + 7;
    float[][] rows = new float[n][d];
    for (float[] row : rows) {
      for (int c = 0; c < d; c++) {
        row[c] = (float) Math.scalb(random.nextDouble() - 0.5, random.nextInt(20));
      }
      row[3] = -0f;
      row[MixingTiles.PART] = Float.MAX_VALUE;
    }
    rows[n / 2][MixingTiles.PART + 1] = Float.NaN;
    MixingTiles tiles = new MixingTiles();
    for (double leftOut : new double[] {0, 0.03, 0.4}) {
      // Some groups are equal, some begin alike, and some are the beginning of another
      float[][][] groups = new float[24][][];
      Arrays.setAll(
          groups,
          g ->
              IntStream.range(0, n - random.nextInt(n / 4 + 1))
                  .filter(i -> i == 0 || random.nextDouble() >= leftOut)
                  .mapToObj(i -> rows[g % 5 == 0 ? n - 1 - i : i])
                  .toArray(float[][]::new));
      float[][] mixed = new float[groups.length][d];
      tiles.means(rows, groups, mixed);
      // The scalar kernels use tiles only where the offsets differ
      float[][] shifted = new float[groups.length][MixingTiles.PART];
      tiles.new Mixing(rows, groups).means(1, MixingTiles.PART, shifted, 0);
      for (int g = 0; g < groups.length; g++) {
        float[] expected = new float[d];
        RowMeans.mean(groups[g], expected);
        assertArrayEquals(expected, mixed[g]);
        assertArrayEquals(Arrays.copyOfRange(expected, 1, 1 + MixingTiles.PART), shifted[g]);
      }
    }
  }
}
