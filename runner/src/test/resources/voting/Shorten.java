package lab;

import dev.garrison.aggregators.*;
import dev.garrison.core.*;

@Plugin(name = "shorten", summary = "divides the rows by 1000")
public final class Shorten implements PreAggregator {
  @Override
  public Proposals apply(Proposals proposals) {
    float[][] rows = proposals.rows();
    for (float[] row : rows) {
      for (int j = 0; j < row.length; j++) {
        row[j] /= 1000;
      }
    }
    return proposals.withRows(rows);
  }
}
