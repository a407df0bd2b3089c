package lab;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.stream.IntStream;

@Plugin(name = "noting", summary = "median, with notes")
public final class Noting implements Aggregator {
  private final Aggregator median;
  private final int skip;

  public Noting(Cohort cohort, @Arg(name = "skip", value = "-1", help = "a step") int skip) {
    median = Rules.of("median", cohort.n(), cohort.f());
    this.skip = skip;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    median.aggregate(proposals, out);
    double squares = 0;
    for (float value : out) {
      squares += (double) value * value;
    }
    proposals.note("norm", Math.sqrt(squares));
    int n = proposals.count();
    proposals.note("id", IntStream.range(0, n).mapToDouble(proposals::worker).toArray());
    if (proposals.step() == skip) {
      throw new NotEnoughProposalsException("skipped on purpose");
    }
  }
}
