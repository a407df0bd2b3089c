package dev.garrison.aggregators.space;

import dev.garrison.aggregators.kernels.ColumnSorter;
import dev.garrison.aggregators.kernels.SortedColumns;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The heap's way to each {@link ColumnStatistic}. */
public final class ColumnSorters {
  private static final Map<ColumnStatistic, ColumnSorter> SHARED = new ConcurrentHashMap<>();

  private ColumnSorters() {}

  /** Returns a new sorter, which keeps its scratch for the numbers of rows that it meets. */
  public static ColumnSorter of(ColumnStatistic statistic) {
    return new ColumnSorter(new Combiner(statistic));
  }

  static ColumnSorter shared(ColumnStatistic statistic) {
    return SHARED.computeIfAbsent(statistic, ColumnSorters::of);
  }

  private record Combiner(ColumnStatistic statistic) implements ColumnSorter.Combiner {
    @Override
    public void combine(SortedColumns sorted, int f, float[] out, int at) {
      switch (statistic) {
        case MEAN -> sorted.mean(0, sorted.count(), out, at);
        case MEDIAN, NEAR_MEDIAN -> sorted.median(out, at);
        case NEAR_UPPER_MEDIAN -> sorted.upperMedian(out, at);
        case TRIMMED_MEAN, NEAR_TRIMMED_MEAN -> sorted.mean(f, sorted.count() - f, out, at);
      }
      if (statistic.isNearACentre()) {
        sorted.meanNearest(sorted.count() - f, out, at);
      }
    }

    @Override
    public int margin(int n, int f) {
      return switch (statistic) {
        case MEDIAN -> (n - 1) / 2;
        case TRIMMED_MEAN -> f;
        default -> 0;
      };
    }
  }
}
