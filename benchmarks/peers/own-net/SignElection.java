package org.example;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Requirement;
import dev.garrison.aggregators.Requires;
import dev.garrison.core.Plugin;
import dev.garrison.core.Stateful;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Elects each coordinate's sign, and averages the large values of that sign. It is not tuned. */
@Plugin(name = "sign-election", summary = "a weighted vote on signs, with server momentum")
@Requires(perF = 2, plus = 1)
public final class SignElection implements Aggregator, Stateful {
  private static final double DROPPED_SHARE = 0.5;
  private static final double MOMENTUM = 0.5;

  private final Requirement requirement = Requirement.of(SignElection.class);
  private final Cohort cohort;
  private float[] momentum = {};

  public SignElection(Cohort cohort) {
    requirement.check(cohort);
    this.cohort = cohort;
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    List<float[]> rows = finiteRows(proposals);
    int n = rows.size();
    requirement.checkStep(n, Math.max(0, cohort.f() - (proposals.count() - n)));
    double[] trust = rows.stream().mapToDouble(row -> trust(row, rows)).toArray();
    double[] norms = rows.stream().mapToDouble(SignElection::norm).toArray();
    double[] cuts = rows.stream().mapToDouble(SignElection::cut).toArray();
    double radius = median(norms);
    if (momentum.length == 0) {
      momentum = new float[out.length];
    }
    double[] sizes = new double[n];
    for (int j = 0; j < out.length; j++) {
      double vote = 0;
      for (int i = 0; i < n; i++) {
        vote += trust[i] * Math.signum(rows.get(i)[j]);
        sizes[i] = Math.abs(rows.get(i)[j]) * (norms[i] > radius ? radius / norms[i] : 1);
      }
      double limit = median(sizes);
      double sum = 0;
      int count = 0;
      for (int i = 0; i < n; i++) {
        float value = rows.get(i)[j];
        if (Math.abs(value) >= cuts[i] && value * vote > 0) {
          sum += Math.signum(value) * Math.min(sizes[i], limit);
          count++;
        }
      }
      double mean = count == 0 ? 0 : sum / count;
      momentum[j] = (float) (MOMENTUM * momentum[j] + (1 - MOMENTUM) * mean);
      out[j] = momentum[j];
    }
  }

  private static List<float[]> finiteRows(Proposals proposals) {
    List<float[]> rows = new ArrayList<>();
    for (int i = 0; i < proposals.count(); i++) {
      if (Double.isFinite(norm(proposals.row(i)))) {
        rows.add(proposals.row(i));
      } else {
        proposals.exclude(i);
      }
    }
    return rows;
  }

  /** The share by which the rows that mostly have this row's signs outnumber the others. */
  private static double trust(float[] row, List<float[]> rows) {
    double trust = 0;
    for (float[] other : rows) {
      double agreement = 0;
      for (int j = 0; j < row.length; j++) {
        agreement += Math.signum(row[j]) * Math.signum(other[j]);
      }
      trust += Math.signum(agreement) / rows.size();
    }
    return Math.max(0, trust);
  }

  /** The size below which a row's values are dropped. */
  private static double cut(float[] row) {
    float[] sizes = new float[row.length];
    for (int j = 0; j < row.length; j++) {
      sizes[j] = Math.abs(row[j]);
    }
    Arrays.sort(sizes);
    return sizes[(int) (DROPPED_SHARE * (row.length - 1))];
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[(sorted.length - 1) / 2];
  }

  private static double norm(float[] row) {
    double squares = 0;
    for (float value : row) {
      squares += (double) value * value;
    }
    return Math.sqrt(squares);
  }

  @Override
  public Map<String, float[]> state() {
    return Map.of("momentum", momentum);
  }

  @Override
  public void restore(Map<String, float[]> state) {
    momentum = state.get("momentum");
  }
}
