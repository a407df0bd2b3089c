package dev.garrison.aggregators;

import static dev.garrison.aggregators.Promise.nearGoodMean;
import static dev.garrison.aggregators.Promise.noLongerThan;
import static dev.garrison.aggregators.Promise.withinGoodValues;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * What each rule promises at its default arguments, whatever the bad rows hold, if there are no
 * more of them than f: the strongest that could be proved here, and where that is not much, why.
 *
 * <p>In the proofs n and f are those left when non-finite rows are taken out and each has spent one
 * of the f. There are N good rows, at least n − f, of mean μ and diameter Δ, and b ≤ f bad ones. So
 * the i-th nearest row of anything is no farther than the i-th nearest good one, for i up to n − f.
 */
final class RulePromises {
  private RulePromises() {}

  static final Map<String, Promise> BY_NAME =
      Map.ofEntries(
          // Not resilient to finite values: within those that came
          Map.entry("average-nan", CoordinatePromises::withinFiniteValues),
          // Nor is this: a mean with some signs changed is no longer than the longest row
          Map.entry(
              "robust-learning-rate",
              noLongerThan(seen ->
                  Arrays.stream(seen.rows())
                      .mapToDouble(SeenRows::norm)
                      .filter(Double::isFinite)
                      .max()
                      .orElseThrow())),
          // Fewer than half of the values are bad: the middle ones lie between good ones
          Map.entry("median", withinGoodValues(seen -> 0)),
          // At most f bad values lie outside the good ones on either side, and f go
          Map.entry("trimmed-mean", withinGoodValues(seen -> 0)),
          // As the median: of 2f + 1 groups at most f have a bad row in them
          Map.entry("median-of-means", withinGoodValues(seen -> 0)),
          Map.entry("mean-around-median", withinGoodValues(CoordinatePromises::badShare)),
          Map.entry("phocas", withinGoodValues(CoordinatePromises::badShare)),
          Map.entry("condense", CoordinatePromises::withinGoodValuesOrTheFirstRows),
          Map.entry("majority-vote", CoordinatePromises::theSignOfAClearMajority),
          Map.entry("bulyan", withinGoodValues(CoordinatePromises::bulyanSlack)),
          Map.entry("krum", DistancePromises::aRowNearAGoodOne),
          Map.entry("multi-krum", nearGoodMean(DistancePromises::multiKrumReach)),
          Map.entry("geometric-median", DistancePromises::nearEveryGoodRow),
          // The diameter of the rows chosen is at most Δ, and there is a good row among them
          Map.entry(
              "minimum-diameter-averaging", nearGoodMean(DistancePromises::oneDiameterPerBad)),
          // The trusted row is good
          Map.entry("monna", nearGoodMean(DistancePromises::oneDiameterPerBad)),
          Map.entry("centered-clipping", DistancePromises::movedByTheBadSharesAtMost),
          Map.entry("cge", noLongerThan(DistancePromises::meanOfLeastGoodNorms)),
          // The median and the good rows are in the box around these, no farther apart than its
          // diagonal, and the nearest half of the rows is no farther from the median
          Map.entry("aksel", nearGoodMean(seen -> 2 * seen.diagonal())),
          // Which rows these two average can be the adversary's choice, but not how long they are
          Map.entry("signguard", noLongerThan(DistancePromises::leastGoodNormPastTheMiddle)),
          Map.entry("clustering", noLongerThan(DistancePromises::leastGoodNormPastTheMiddle)),
          // A mean of rows clipped to the median norm
          Map.entry("clipped-average", noLongerThan(DistancePromises::leastGoodNormPastTheMiddle)),
          Map.entry("flame", noLongerThan(DistancePromises::leastGoodNormPastTheMiddle)),
          Map.entry("lasa", noLongerThan(DistancePromises::leastGoodNormPastTheMiddle)),
          // It starts within a diameter of a good row, and its sum of distances only falls
          Map.entry(
              "rfa",
              nearGoodMean(
                  seen -> 2.0 * seen.count() * seen.diameter() / (seen.count() - 2 * seen.bad()))),
          // τ = 1 for each bucket of three
          Map.entry(
              "scc",
              run ->
                  Promise.atMost(
                      "way",
                      SeenRows.distance(run.out(), run.before()),
                      Math.ceil(run.seen().count() / 3.0),
                      SeenRows.norm(run.before()))),
          Map.entry("fltrust", DistancePromises::theWayOfTheServersGradient),
          Map.entry("zeno", RulePromises::scoresAsHighAsTheWorstGoodRow),
          Map.entry("caf", nearGoodMean(VariancePromises::cafReach)),
          Map.entry("tempered", nearGoodMean(VariancePromises::temperedReach)),
          Map.entry("smea", nearGoodMean(VariancePromises::smeaReach)),
          Map.entry("dnc", VariancePromises::nearWhenTheBadAreAlike));

  /** Each kept row does, and the toy loss is convex, so their mean does too. */
  private static Optional<String> scoresAsHighAsTheWorstGoodRow(Promise.Run run) {
    double loss = ServerAggregatorContract.lossAfter(new double[run.out().length]);
    ToDoubleFunction<double[]> cost = row -> loss - ZenoTest.score(row, 0.0005);
    double worst = Arrays.stream(run.seen().good()).mapToDouble(cost).max().orElseThrow();
    return Promise.atMost("penalized loss", cost.applyAsDouble(run.out()), worst, loss);
  }
}
