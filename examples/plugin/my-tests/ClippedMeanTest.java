import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.AggregatorContract;
import dev.garrison.aggregators.Rules;
import java.util.Arrays;
import org.example.ClippedMean;
import org.junit.jupiter.api.Test;

/** The tests that every rule inherits, and one of its own. */
class ClippedMeanTest extends AggregatorContract {
  ClippedMeanTest() {
    super("clipped-mean", "n >= 2f + 1", cohort -> new ClippedMean(cohort, 1));
  }

  @Test
  void clipsALongRowToAMultipleOfTheMedianNorm() {
    Aggregator rule = Rules.of("clipped-mean,factor:3", 3, 1);
    float[][] rows = {{1, 0}, {2, 0}, {0, 900}};
    assertArrayEquals(new float[] {1, 2}, rule.aggregate(rows), 1e-6f);
  }

  /** The rule in double precision, written as plainly as possible. You may delete this. */
  @Override
  protected double[] oracle(double[][] rows, int f) {
    double[] norms = Arrays.stream(rows).mapToDouble(ClippedMeanTest::norm).sorted().toArray();
    double longest = norms[(rows.length - 1) / 2];
    double[] mean = new double[rows[0].length];
    for (double[] row : rows) {
      double scale = norm(row) > longest ? longest / norm(row) : 1;
      Arrays.setAll(mean, j -> mean[j] + scale * row[j] / rows.length);
    }
    return mean;
  }

  private static double norm(double[] row) {
    return Math.sqrt(Arrays.stream(row).map(value -> value * value).sum());
  }

  /** Norms are measured from zero, so shifting all rows changes which are clipped. */
  @Override
  protected boolean movesWithRows() {
    return false;
  }
}
