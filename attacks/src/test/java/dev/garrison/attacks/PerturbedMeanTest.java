package dev.garrison.attacks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.ReferenceProducts;
import dev.garrison.aggregators.space.Row;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PerturbedMeanTest {
  private static final int H = 6;
  private static final int D = 2 * ColumnBlocks.COLUMNS + 37;

  private final SplittableRandom random = new SplittableRandom(18);

  /** Two steps, since the second finds the vectors of the first. */
  @ParameterizedTest(name = "{0}, seed 18")
  @EnumSource(Perturbation.Direction.class)
  void oneReadingGivesTheBitsOfThree(Perturbation.Direction direction) {
    Perturbation perturbation = new Perturbation(direction);
    PerturbedMean line = new PerturbedMean(perturbation);
    float[][] forged = new float[2][D];
    for (int step = 0; step < 2; step++) {
      Proposals honest = drawn();
      line.measure(honest, Row.ofEach(forged));
      line.forge(0.5, Row.ofEach(forged));

      HonestSpread spread = new HonestSpread();
      spread.compute(honest);
      float[] row = new float[D];
      perturbation.fill(spread, row, 0, D);
      ReferenceProducts projections = new ReferenceProducts();
      projections.compute(
          honest.rows(), perturbation.of(spread, Row.of(row)).values(), spread.mean());
      PairwiseDistances distances = new PairwiseDistances();
      distances.compute(honest.rows());
      spread.move(-0.5, perturbation.of(spread, Row.of(row)), Row.of(row));

      assertArrayEquals(new float[][] {row, row}, forged);
      assertEquals(projections.squaredReference(), line.projections().squaredReference());
      for (int i = 0; i < H; i++) {
        assertEquals(projections.squared(i), line.projections().squared(i));
        assertEquals(projections.product(i), line.projections().product(i));
        assertEquals(distances.squared(0, i), line.distances().squared(0, i));
      }
    }
  }

  private Proposals drawn() {
    float[][] rows = new float[H][D];
    for (float[] row : rows) {
      for (int c = 0; c < D; c++) {
        row[c] = (float) random.nextGaussian();
      }
    }
    return Proposals.of(rows);
  }
}
