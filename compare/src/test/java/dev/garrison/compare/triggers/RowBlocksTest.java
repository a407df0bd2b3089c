package dev.garrison.compare.triggers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowBlocksTest {
  private final Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({"0, 5", "1, 1", "7, 512", "13, 1301"})
  void remaindersFollowTheFormulaWhicheverVectorsComeTogether(int count, int columns) {
    List<float[]> rows = draw(count, columns);
    List<float[]> vectors = draw(6, columns);
    RowBlocks blocks = new RowBlocks(rows, columns);
    float[][] together = blocks.remainders(vectors);
    for (int k = 0; k < together.length; k++) {
      float[] vector = vectors.get(k);
      assertArrayEquals(blocks.remainders(List.of(vector))[0], together[k]);
      double[] products = rows.stream().mapToDouble(row -> dot(row, vector)).toArray();
      for (int c = 0; c < columns; c++) {
        double expected = vector[c];
        for (int row = 0; row < count; row++) {
          expected -= products[row] * rows.get(row)[c];
        }
        // The sums have single precision, and terms of up to about 100
        assertEquals(expected, together[k][c], 1e-3);
      }
    }
  }

  private static double dot(float[] a, float[] b) {
    return IntStream.range(0, a.length).mapToDouble(c -> (double) a[c] * b[c]).sum();
  }

  private List<float[]> draw(int count, int columns) {
    float[][] rows = new float[count][columns];
    for (float[] row : rows) {
      for (int c = 0; c < columns; c++) {
        row[c] = (float) random.nextGaussian();
      }
    }
    return List.of(rows);
  }
}
