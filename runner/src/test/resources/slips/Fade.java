package lab;

import dev.garrison.aggregators.*;
import dev.garrison.core.*;
import java.util.*;

@Plugin(name = "fade", summary = "shortens the rows")
public final class Fade implements PreAggregator {
  private static int allCalls;
  private final String with;
  private int calls;

  public Fade(@Arg(name = "with", value = "nothing", help = "a slip") String with) {
    this.with = with;
  }

  @Override
  public Proposals apply(Proposals proposals) {
    int divisor = with.equals("counter") ? ++calls : with.equals("static") ? ++allCalls : 2;
    float[][] rows = proposals.rows();
    for (int i = 0; i < rows.length; i++) {
      rows[i] = with.equals("in-place") ? rows[i] : rows[i].clone();
      for (int j = 0; j < rows[i].length; j++) {
        rows[i][j] /= divisor;
      }
    }
    return proposals.withRows(rows);
  }
}
