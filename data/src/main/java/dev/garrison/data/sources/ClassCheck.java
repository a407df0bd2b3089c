package dev.garrison.data.sources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dev.garrison.core.text.Escape;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Finds two swapped classes among many, and classes that only one source uses. Immutable. */
final class ClassCheck {
  /** Two classes that trusted sources confuse more often than this give no fault. */
  private static final double MAX_CONFUSION = 0.3;

  /** Honest sources' shares differ by at least this much, as arcsines of their roots. */
  static final double MIN_ANGLE_DEVIATION = 0.08;

  private final List<String> classes;
  private final Multiset<LabelStatistics.Pair> usual;
  private final Multiset<Integer> users = HashMultiset.create();
  private final int sources;

  /** Takes all sources, and the trusted ones' pooled confusion. */
  ClassCheck(
      List<LabelStatistics> all, Multiset<LabelStatistics.Pair> usual, List<String> classes) {
    this.classes = classes;
    this.usual = usual;
    sources = all.size();
    all.forEach(own -> users.addAll(own.labels().elementSet()));
  }

  /** Reports a source whose labels the others cannot predict, because they lack its classes. */
  Optional<Evidence> ownClasses(LabelStatistics own) {
    Multiset<Integer> labels = own.labels();
    Multiset<Integer> alone = Multisets.filter(labels, label -> users.count(label) == 1);
    if (own.rows() < AgreementCheck.MIN_ROWS || 3L * alone.size() < own.rows()) {
      return Optional.empty();
    }
    long shared = users.entrySet().stream().filter(label -> label.getCount() > 1).count();
    // A whole second set of classes is another spelling or coding, and no speciality
    boolean recoded =
        alone.size() == own.rows() && shared > 1 && alone.elementSet().size() == shared;
    return Optional.of(
        Evidence.of(
            recoded ? Diagnosis.OTHER_LABELS : Diagnosis.DIFFERS,
            recoded ? Math.sqrt(alone.size()) : 0,
            "%d of its rows have classes that no other source has, like %s; compare the spelling",
            alone.size(),
            Escape.quoted(classes.get(alone.iterator().next()))));
  }

  /**
   * Corrects a finding of low agreement if the predicted class still tells the source's label. Its
   * classes are then permuted, or it draws their borders elsewhere, as a strict grader does.
   */
  Evidence refine(LabelStatistics own, Evidence found) {
    if (!found.diagnosis().isFault() || classes.size() < 3 || own.rows() < 8L * classes.size()) {
      return found;
    }
    Map<Integer, Integer> labelByPrediction = new TreeMap<>();
    long explained = 0;
    for (Multiset.Entry<LabelStatistics.Pair> cell :
        Multisets.copyHighestCountFirst(own.confusion()).entrySet()) {
      if (5L * classes.size() * cell.getCount() >= own.rows()
          && labelByPrediction.putIfAbsent(cell.getElement().predicted(), cell.getElement().label())
              == null) {
        explained += cell.getCount();
      }
    }
    if (4 * (explained - own.modeRows()) < own.rows() - own.modeRows()) {
      return found;
    }
    return labelByPrediction.keySet().equals(Set.copyOf(labelByPrediction.values()))
        ? new Evidence(
            Diagnosis.SWAPPED_LABELS,
            found.strength(),
            "its labels look swapped: they follow the inputs, but under other classes' names")
        : new Evidence(
            Diagnosis.DIFFERS,
            found.strength(),
            "its labels follow the inputs, but not as the others' do; it may grade otherwise, or number its classes otherwise");
  }

  /** Returns the clearest swap. With two classes, the agreement is the stronger test. */
  Optional<Evidence> swap(LabelStatistics own) {
    return own.confusion().elementSet().stream()
        .filter(pair -> classes.size() > 2 && pair.label() < pair.predicted())
        .flatMap(pair -> swap(own.confusion(), pair.label(), pair.predicted()).stream())
        .max(Comparator.comparingDouble(Evidence::strength));
  }

  private Optional<Evidence> swap(Multiset<LabelStatistics.Pair> own, int a, int b) {
    // Another base rate would reverse only one of the two directions
    if (!prevails(count(own, a, b), count(own, b, b))
        || !prevails(count(own, b, a), count(own, a, a))) {
      return Optional.empty();
    }
    double confused = (crossed(usual, a, b) + 1) / (total(usual, a, b) + 2);
    double rows = total(own, a, b);
    double share = crossed(own, a, b) / rows;
    // The arcsine of a share's root has the standard error 1 / (2 √n)
    double strength =
        (StrictMath.asin(Math.sqrt(share)) - StrictMath.asin(Math.sqrt(Math.max(0.1, confused))))
            / StrictMath.hypot(0.5 / Math.sqrt(rows), MIN_ANGLE_DEVIATION);
    boolean beyondRandom = (2 * share - 1) * Math.sqrt(rows) > 3.2;
    // A source that is still trusted inflates the usual confusion, so a lesser finding comes first
    boolean clear =
        confused <= MAX_CONFUSION
            && strength > Spread.threshold(sources * Spread.square(classes.size()) / 2);
    return Optional.of(
            Evidence.of(
                clear ? Diagnosis.SWAPPED_LABELS : Diagnosis.DIFFERS,
                strength,
                "its labels %s and %s look swapped: %.0f of %.0f such rows contradict the other sources, where %.0f%% are usual",
                Escape.quoted(classes.get(a)),
                Escape.quoted(classes.get(b)),
                crossed(own, a, b),
                rows,
                100 * confused))
        .filter(evidence -> beyondRandom);
  }

  private static boolean prevails(double wrong, double right) {
    return wrong - right > 1.5 * Math.sqrt(wrong + right);
  }

  private static double crossed(Multiset<LabelStatistics.Pair> counts, int a, int b) {
    return count(counts, a, b) + count(counts, b, a);
  }

  private static double total(Multiset<LabelStatistics.Pair> counts, int a, int b) {
    return crossed(counts, a, b) + count(counts, a, a) + count(counts, b, b);
  }

  private static double count(Multiset<LabelStatistics.Pair> counts, int label, int predicted) {
    return counts.count(new LabelStatistics.Pair(label, predicted));
  }
}
