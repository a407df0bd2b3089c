package dev.garrison.data.sources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.garrison.core.text.Escape;
import dev.garrison.data.statistics.Medians;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.Label;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Compares the statistics of all sources. It reads no rows. Not thread-safe. */
final class SourceJudge {
  private final RowSources sources;
  private final List<LabelStatistics> all;
  private final NumericColumns numbers;
  private final boolean regression;
  private final AgreementCheck agreement;
  private final ConstantCheck constants;
  private final ClassCheck classes;
  private final Spread offsets;
  private final double noise;

  /** Learns what is typical, given the sources from which the predictions were learnt. */
  SourceJudge(
      Dataset data, List<LabelStatistics> all, NumericColumns numbers, IntPredicate trusted) {
    sources = data.rowSources().orElseThrow();
    this.all = all;
    this.numbers = numbers;
    List<String> classNames =
        data.schema().label() instanceof Label.Classes label ? label.names() : List.of();
    regression = classNames.isEmpty();
    List<LabelStatistics> sound =
        IntStream.range(0, all.size()).filter(trusted).mapToObj(all::get).toList();
    Multiset<LabelStatistics.Pair> confusion = HashMultiset.create();
    // No source counts for more rows than the median one, or than a few dozen
    double maxVote = Math.max(50, Medians.of(sound.stream().mapToDouble(LabelStatistics::rows)));
    for (LabelStatistics own : sound) {
      own.confusion()
          .forEachEntry((pair, count) ->
              confusion.add(pair, (int) Math.round(count * Math.min(1, maxVote / own.rows()))));
    }
    List<LabelStatistics> large =
        all.stream().filter(own -> own.rows() >= AgreementCheck.MIN_ROWS).toList();
    agreement = new AgreementCheck(sound, !regression, large.size());
    constants = new ConstantCheck(all, confusion, classNames);
    classes = new ClassCheck(all, confusion, classNames);
    double squaredError =
        Medians.of(
            large.stream()
                .mapToDouble(
                    own -> own.labelVariance() + own.predictionVariance() - 2 * own.covariance()));
    noise = Math.sqrt(Math.max(1e-4, squaredError));
    offsets =
        Spread.of(
            large,
            own -> new Spread.Estimate(own.offset(), noise / Math.sqrt((double) own.rows())));
  }

  /** Returns a finding for each source, in their order. Fewer than half of them are faults. */
  List<SourceFinding> findings(IntFunction<Evidence> about, IntPredicate setApart) {
    List<Evidence> found = IntStream.range(0, all.size()).mapToObj(about).toList();
    boolean minority =
        2 * found.stream().filter(evidence -> evidence.diagnosis().isFault()).count() < all.size();
    List<SourceFinding> findings = new ArrayList<>();
    for (Evidence evidence : found) {
      int source = findings.size();
      findings.add(
          new SourceFinding(
              sources.names().get(source),
              labels(source).rows(),
              minority ? evidence.diagnosis() : Diagnosis.NOT_JUDGED,
              evidence.strength(),
              labels(source).agreement(),
              (minority ? "" : "no majority of the sources agrees; ") + evidence.text(),
              setApart.test(source)));
    }
    return findings;
  }

  LabelStatistics labels(int source) {
    return all.get(source);
  }

  /** Returns whether labels clearly follow their predictions. */
  boolean follows(LabelStatistics own) {
    return agreement.about(own).diagnosis() == Diagnosis.CONSISTENT;
  }

  /**
   * Returns the gravest suspicion, which decides whether the reference model learns from a source.
   */
  Evidence screen(int source) {
    List<Evidence> found = new ArrayList<>(aboutMagnitudes(source).values());
    for (int column = 0; column < numbers.quantities().size(); column++) {
      UnitCheck check = numbers.check(column);
      Magnitude own = numbers.of(source).get(column);
      if (check.isGross(own)
          || (check.isLikely(own) && (check.isConversion(own) || isOffset(labels(source))))) {
        found.add(
            new Evidence(
                Diagnosis.OTHER_UNIT, check.evidence(own), "a column may have another unit"));
      }
    }
    found.add(aboutLabels(source, labels(source), UnaryOperator.identity()));
    return Collections.min(found, Evidence.GRAVEST_FIRST);
  }

  /** Returns the columns in which a source's values are clearly larger or smaller. */
  Map<String, Evidence> aboutMagnitudes(int source) {
    Map<String, Evidence> found = new LinkedHashMap<>();
    for (int column = 0; column < numbers.quantities().size(); column++) {
      UnitCheck check = numbers.check(column);
      Magnitude own = numbers.of(source).get(column);
      String name = numbers.quantities().get(column).name();
      if (check.differs(own)) {
        found.put(
            name,
            Evidence.of(
                Diagnosis.DIFFERS,
                check.evidence(own),
                "its column %s has other cases, or another unit: the values are about %s times the median source's",
                Escape.quoted(name),
                Evidence.rounded(check.factor(own))));
      }
    }
    return found;
  }

  /**
   * Returns the gravest finding about the labels of some of a source's rows.
   *
   * @param confirm revises the finding about their agreement
   */
  Evidence aboutLabels(int source, LabelStatistics own, UnaryOperator<Evidence> confirm) {
    List<Evidence> found = new ArrayList<>();
    long rejected = sources.rejectedRows(source);
    if (rejected > 0) {
      found.add(
          Evidence.of(
              rejected >= Math.max(AgreementCheck.MIN_ROWS, labels(source).rows() / 4)
                  ? Diagnosis.OTHER_LABELS
                  : Diagnosis.DIFFERS,
              Math.sqrt((double) rejected),
              "%d of its labels are none of the other sources' classes, and are left out",
              rejected));
    }
    classes
        .ownClasses(own)
        .ifPresentOrElse(
            found::add,
            () -> {
              constants.about(own).ifPresent(found::add);
              classes.swap(own).ifPresent(found::add);
              found.add(confirm.apply(classes.refine(own, agreement.about(own))));
            });
    if (hasOtherLevel(own)) {
      found.add(
          Evidence.of(
              Diagnosis.DIFFERS,
              offsetErrors(own),
              "its labels are %s than other sources give to such rows",
              own.offset() > 0 ? "higher" : "lower"));
    }
    return Collections.min(found, Evidence.GRAVEST_FIRST);
  }

  /**
   * Returns whether a source's real labels have another level or unit. A large store, whose inputs
   * are large too, does not count.
   */
  boolean hasOtherLabelsForUsualInputs(int source) {
    boolean otherLabels = hasOtherLevel(labels(source));
    for (int column = 0; column < numbers.quantities().size(); column++) {
      UnitCheck check = numbers.check(column);
      Magnitude own = numbers.of(source).get(column);
      if (numbers.quantities().get(column).isLabel()) {
        otherLabels |= check.isGross(own);
      } else if (check.differs(own)) {
        return false;
      }
    }
    return otherLabels;
  }

  /** Returns whether real labels are clearly higher or lower than their predictions. */
  private boolean hasOtherLevel(LabelStatistics own) {
    return regression && isOffset(own) && Math.abs(own.offset()) > noise;
  }

  private double offsetErrors(LabelStatistics own) {
    return Math.abs(own.offset() - offsets.centre())
        / StrictMath.hypot(
            noise / Math.sqrt((double) own.rows()), Math.max(offsets.deviation(), 0.1 * noise));
  }

  private boolean isOffset(LabelStatistics own) {
    return own.rows() >= AgreementCheck.MIN_ROWS
        && offsetErrors(own) > Spread.threshold(all.size());
  }
}
