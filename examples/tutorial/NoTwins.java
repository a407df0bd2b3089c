package tutorial;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/** The mean of the rows that nobody else has sent too. It is a lesson, not a defence. */
@Plugin(name = "no-twins", summary = "mean of the rows that are unique")
public final class NoTwins implements Aggregator {
  @Override
  public void aggregate(Proposals proposals, float[] out) {
    Arrays.fill(out, 0);
    int kept = 0;
    for (int i = 0; i < proposals.count(); i++) {
      float[] row = proposals.row(i);
      if (Arrays.stream(proposals.rows()).filter(other -> Arrays.equals(row, other)).count() > 1) {
        proposals.exclude(i);
        continue;
      }
      kept++;
      for (int c = 0; c < out.length; c++) {
        out[c] += (row[c] - out[c]) / kept;
      }
    }
  }
}
