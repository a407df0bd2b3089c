package dev.garrison.data.sources;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.primitives.ImmutableDoubleArray;
import java.util.ArrayList;
import java.util.List;

/**
 * Joins sources that are too small to judge, so that together they show what agreement is typical.
 */
final class SmallSourcePools {
  private SmallSourcePools() {}

  /**
   * Returns pools with at least so many degrees of freedom. These have only rows and variances,
   * which are taken within each source, so that base rates do not count as agreement.
   */
  static List<LabelStatistics> of(List<LabelStatistics> sources, int minFreedom) {
    List<LabelStatistics> pools = new ArrayList<>();
    List<LabelStatistics> members = new ArrayList<>();
    long freedom = 0;
    for (LabelStatistics source : sources) {
      if (source.rows() > 1 && source.rows() < AgreementCheck.MIN_ROWS) {
        members.add(source);
        freedom += source.rows() - 1;
      }
      if (freedom >= minFreedom) {
        pools.add(join(members, freedom));
        members.clear();
        freedom = 0;
      }
    }
    return pools;
  }

  private static LabelStatistics join(List<LabelStatistics> members, long freedom) {
    long modeRows = 0;
    double labels = 0;
    double predictions = 0;
    double covariance = 0;
    for (LabelStatistics member : members) {
      double weight = (double) member.rows() / (double) freedom;
      modeRows += member.modeRows() - 1;
      labels += weight * member.labelVariance();
      predictions += weight * member.predictionVariance();
      covariance += weight * member.covariance();
    }
    return new LabelStatistics(
        freedom,
        modeRows,
        labels,
        predictions,
        covariance,
        0,
        ImmutableDoubleArray.of(),
        ImmutableMultiset.of());
  }
}
