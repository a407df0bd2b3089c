package dev.garrison.results.scores;

import com.google.common.math.Quantiles;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Compares a site's score with the others', allowing for the number of its test examples. */
public final class SiteComparison {
  private static final double TIMES_THE_LOSS = 10;

  /** With fewer test examples, a site has less say, and its loss must be further off. */
  private static final long ENOUGH_EXAMPLES = 20;

  private SiteComparison() {}

  private static long weight(long examples) {
    return examples > 0 ? Math.min(examples, ENOUGH_EXAMPLES) : ENOUGH_EXAMPLES;
  }

  /**
   * Returns the median score, or NaN among fewer than three. Tiny sites count less, since most of
   * them have no mistake by chance. The number of examples is 0 if it is unknown.
   */
  public static <T> double median(
      List<T> sites, ToDoubleFunction<T> score, ToLongFunction<T> examples) {
    List<T> scored =
        sites.stream().filter(site -> !Double.isNaN(score.applyAsDouble(site))).toList();
    return scored.size() < 3
        ? Double.NaN
        : Quantiles.median()
            .computeInPlace(
                scored.stream()
                    .flatMapToDouble(site ->
                        DoubleStream.generate(() -> score.applyAsDouble(site))
                            .limit(weight(examples.applyAsLong(site))))
                    .toArray());
  }

  /** Returns whether a loss is further above the median than a few hard examples explain. */
  public static boolean isFarAbove(double loss, double median, long examples) {
    return loss > TIMES_THE_LOSS * ENOUGH_EXAMPLES / (double) weight(examples) * median;
  }

  /** Returns the positions of the sites whose loss is not far above the median. */
  public static List<Integer> unsuspected(List<Scorecard.Site> sites) {
    List<Scores> all = sites.stream().map(Scorecard.Site::scores).toList();
    double median = median(all, site -> site.evaluation().loss(), Scores::examples);
    return IntStream.range(0, all.size())
        .filter(k -> !isFarAbove(all.get(k).evaluation().loss(), median, all.get(k).examples()))
        .boxed()
        .toList();
  }
}
