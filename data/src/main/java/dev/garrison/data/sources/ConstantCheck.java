package dev.garrison.data.sources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Doubles;
import dev.garrison.core.text.Escape;
import dev.garrison.data.statistics.Medians;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds a source that always gives one label, although its cases call for others. An honest source
 * may have another base rate, so the test allows for how far the sources' rates differ. Not
 * thread-safe.
 */
final class ConstantCheck {
  /**
   * Base rates are assumed to differ by at least this deviation, in log odds, and by more among few
   * sources.
   */
  private static final double MIN_DEVIATION = 0.6;

  /** If fewer of its rows should have another label, a source may just have easy cases. */
  private static final double MIN_OTHERS = 0.08;

  private final List<String> classes;
  private final List<LabelStatistics> voters;
  private final Multiset<LabelStatistics.Pair> confusion;
  private final Multiset<Integer> predicted = HashMultiset.create();
  private final Map<Integer, Spread> baseRates = new HashMap<>();
  private final double usualOthers;
  private final boolean widespread;

  /** Takes all sources, the trusted ones' pooled confusion, and no classes for a regression. */
  ConstantCheck(
      List<LabelStatistics> sources,
      Multiset<LabelStatistics.Pair> confusion,
      List<String> classes) {
    this.classes = classes;
    this.confusion = confusion;
    confusion.forEachEntry((pair, count) -> predicted.add(pair.predicted(), count));
    voters = sources.stream().filter(own -> own.rows() >= AgreementCheck.MIN_ROWS).toList();
    usualOthers =
        Medians.of(voters.stream().mapToDouble(own -> 1 - (double) own.modeRows() / own.rows()));
    widespread = 2 * voters.stream().filter(ConstantCheck::isConstant).count() >= voters.size();
  }

  private static boolean isConstant(LabelStatistics own) {
    return own.rows() >= AgreementCheck.MIN_ROWS && own.modeRows() == own.rows();
  }

  private static int mode(LabelStatistics constant) {
    return Iterables.getFirst(constant.labels(), 0);
  }

  private Spread baseRate(int label) {
    return Spread.of(voters, own -> offset(own, label));
  }

  private Spread.Estimate offset(LabelStatistics own, int label) {
    double same = 0.5 + (classes.isEmpty() ? own.modeRows() : own.labels().count(label));
    double others = own.rows() + 1 - same;
    return new Spread.Estimate(
        StrictMath.log(others / same) - logOdds(expectedOthers(own, label)),
        Math.sqrt(1 / same + 1 / others));
  }

  /** Takes the lower of two estimates, since a ridge regression's probabilities are too even. */
  private double expectedOthers(LabelStatistics own, int label) {
    if (classes.isEmpty()) {
      return usualOthers;
    }
    double same = 0;
    for (Multiset.Entry<LabelStatistics.Pair> cell : own.confusion().entrySet()) {
      int likeliest = cell.getElement().predicted();
      same +=
          (double) cell.getCount()
              * confusion.count(new LabelStatistics.Pair(label, likeliest))
              / Math.max(1, predicted.count(likeliest));
    }
    return 1 - Math.max(same / own.rows(), own.meanPrediction().get(label));
  }

  private static double logOdds(double share) {
    double bounded = Doubles.constrainToRange(share, 0.005, 0.995);
    return StrictMath.log(bounded / (1 - bounded));
  }

  Optional<Evidence> about(LabelStatistics own) {
    if (!isConstant(own) || widespread) {
      return Optional.empty();
    }
    int label = mode(own);
    double others = expectedOthers(own, label);
    double deviation =
        Math.max(
            MIN_DEVIATION * (1 + 1.5 / voters.size()),
            1.75 * baseRates.computeIfAbsent(label, this::baseRate).deviation());
    // Integrate the chance of no other label over a normal shift of the log odds
    double chance = Double.MIN_NORMAL;
    for (int step = -120; step <= 20; step++) {
      double z = step / 4.0;
      double logLikelihood =
          -own.rows() * StrictMath.log1p(StrictMath.exp(logOdds(others) + deviation * z));
      chance += StrictMath.exp(logLikelihood - z * z / 2) / (4 * Math.sqrt(2 * Math.PI));
    }
    double strength = Spread.standardErrors(StrictMath.log(chance));
    long contradicted = own.rows() - own.confusion().count(new LabelStatistics.Pair(label, label));
    return Optional.of(
            Evidence.of(
                Math.min(others, (double) contradicted / own.rows()) >= MIN_OTHERS
                        && strength > Spread.threshold(voters.size())
                    ? Diagnosis.CONSTANT_LABELS
                    : Diagnosis.DIFFERS,
                strength,
                "its labels are constant%s, where other sources would give %.0f%% of these rows another one",
                classes.isEmpty() ? "" : ", always " + Escape.quoted(classes.get(label)),
                100 * others))
        .filter(evidence -> strength > 2.5 || others * own.rows() >= 2 * AgreementCheck.MIN_ROWS);
  }
}
