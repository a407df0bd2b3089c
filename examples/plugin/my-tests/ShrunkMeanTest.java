import dev.garrison.aggregators.AggregatorContract;
import org.example.ShrunkMean;

/** A rule on rows inherits the same tests as any other. */
class ShrunkMeanTest extends AggregatorContract {
  ShrunkMeanTest() {
    super("shrunk-mean", "n >= 2f + 1", ShrunkMean::new);
  }
}
