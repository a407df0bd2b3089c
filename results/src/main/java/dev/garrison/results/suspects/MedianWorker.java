package dev.garrison.results.suspects;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.math.Quantiles;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.records.StepWindow;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The medians over all workers within one window of steps, which a minority cannot move far. They
 * are NaN if fewer than three workers have a value.
 *
 * @param norm of the mean norms
 * @param greatestNorm of the greatest norms
 * @param peakNorm the greatest {@code greatestNorm} of this window and all earlier ones
 * @param distance of the distances to the aggregate
 * @param cosine of the cosines to the aggregate
 * @param cosineSpread the cosines' median absolute deviation
 * @param influence of the influences
 * @param finite whether more than half of the workers sent only finite values
 */
record MedianWorker(
    double norm,
    double greatestNorm,
    double peakNorm,
    double distance,
    double cosine,
    double cosineSpread,
    double influence,
    boolean finite) {
  /** The median worker of each window of a run's rows, which are in order. */
  static Map<StepWindow, MedianWorker> byWindow(List<ProposalStats> all) {
    Map<StepWindow, MedianWorker> medians = new HashMap<>();
    ImmutableListMultimap<StepWindow, ProposalStats> windows =
        Multimaps.index(all, ProposalStats::window);
    double peak = 0;
    for (StepWindow window : windows.keySet()) {
      Collection<ProposalStats> rows =
          windows.get(window).stream()
              .collect(Collectors.toMap(ProposalStats::worker, row -> row, ProposalStats::plus))
              .values();
      double greatest = median(rows, ProposalStats::greatestNorm);
      double cosine = median(rows, ProposalStats::cosine);
      peak = Double.isNaN(greatest) ? peak : Math.max(peak, greatest);
      medians.put(
          window,
          new MedianWorker(
              median(rows, ProposalStats::norm),
              greatest,
              peak,
              median(rows, ProposalStats::distance),
              cosine,
              median(rows, row -> Math.abs(row.cosine() - cosine)),
              median(rows, ProposalStats::influence),
              2 * rows.stream().filter(row -> row.nonFinite() == 0).count() > rows.size()));
    }
    return medians;
  }

  /** The median of the values that are not NaN; NaN if they are fewer than three. */
  static <T> double median(Collection<T> items, ToDoubleFunction<T> value) {
    double[] values = items.stream().mapToDouble(value).filter(one -> !Double.isNaN(one)).toArray();
    return values.length < 3 ? Double.NaN : Quantiles.median().computeInPlace(values);
  }
}
