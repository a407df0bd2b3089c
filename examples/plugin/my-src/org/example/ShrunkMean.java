package org.example;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Requirement;
import dev.garrison.aggregators.Requires;
import dev.garrison.aggregators.RowRule;
import dev.garrison.aggregators.space.ColumnStatistic;
import dev.garrison.aggregators.space.Formula;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.aggregators.space.Term;
import dev.garrison.core.Plugin;
import java.util.Arrays;

/** Mean of the rows nearest the median, moved a tenth of the way to the median. */
@Plugin(name = "shrunk-mean", summary = "mean of the proposals nearest the median, drawn to it")
@Requires(perF = 2, plus = 1)
public final class ShrunkMean implements RowRule {
  private static final Formula MIX =
      Formula.of(Term.row(0).times(Term.number(0)).plus(Term.row(1).times(Term.number(1))));

  private final Requirement requirement = Requirement.of(ShrunkMean.class);
  private final OwnRows scratch = new OwnRows();
  private final int f;

  public ShrunkMean(Cohort cohort) {
    requirement.check(cohort);
    f = cohort.f();
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    requirement.checkStep(proposals.count(), f);
    RowSpace space = proposals.space();
    Row[] rows = proposals.handles();

    Row median = scratch.get(0, rows[0]);
    space.columns(ColumnStatistic.MEDIAN, rows, f, median);
    double[] distances = space.squaredDistances(rows, median);

    // Java decides on n numbers. Those that are not finite sort last.
    double limit = Arrays.stream(distances).sorted().toArray()[rows.length - f - 1];
    long kept = Arrays.stream(distances).filter(distance -> distance <= limit).count();
    double[] weights = new double[rows.length];
    for (int i = 0; i < rows.length; i++) {
      if (distances[i] <= limit && Double.isFinite(distances[i])) {
        weights[i] = 1.0 / kept;
      } else {
        proposals.exclude(i);
      }
    }
    space.sum(weights, rows, out);
    space.evaluate(MIX, new double[] {0.9, 0.1}, new Row[] {out, median}, out);
  }
}
