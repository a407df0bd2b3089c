import dev.garrison.aggregators.AggregatorContract;
import java.util.Arrays;
import org.example.ClippedMean;

/** The tests that every rule inherits, for the rule of docs/plugins.md. */
class ClippedMeanTest extends AggregatorContract {
  ClippedMeanTest() {
    // The last number is a hash of the rule's outputs. With 0, a test fails and names it.
    super("clipped-mean", "n >= 2f + 1", cohort -> new ClippedMean(cohort, 1), 0x312f922f);
  }

  /** The rule in double precision, written as plainly as possible. */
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

  /** The rows are added in their order, which changes the rounding. */
  @Override
  protected boolean isSymmetricToTheBit() {
    return false;
  }
}
