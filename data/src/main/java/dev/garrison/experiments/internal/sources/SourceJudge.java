package dev.garrison.experiments.internal.sources;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Doubles;
import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.Internal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Turns the statistics of all sources into findings. It reads no rows. Immutable. */
@Internal
public final class SourceJudge {

  private final List<SourceStatistics> sources;
  private final List<String> columns;
  private final boolean regression;
  private final List<UnitCheck> units;
  private final AgreementCheck agreement;
  private final ConstantCheck constants;
  private final ClassCheck classes;
  private final Spread offsets;
  private final double noise;

  /**
   * Learns what is typical.
   *
   * @param trusted selects the sources from which the predictions were learnt
   * @param columns the names that belong to {@link SourceStatistics#magnitudes}
   * @param classNames empty for a regression
   */
  public SourceJudge(
      List<SourceStatistics> sources,
      IntPredicate trusted,
      List<String> columns,
      List<String> classNames) {
    this.sources = sources;
    this.columns = columns;
    regression = classNames.isEmpty();
    units =
        IntStream.range(0, columns.size())
            .mapToObj(
                k ->
                    new UnitCheck(
                        sources.stream().map(source -> source.magnitudes().get(k)).toList()))
            .toList();
    List<LabelStatistics> all = sources.stream().map(SourceStatistics::labels).toList();
    List<LabelStatistics> sound =
        IntStream.range(0, all.size()).filter(trusted).mapToObj(all::get).toList();
    Multiset<LabelStatistics.Pair> confusion = HashMultiset.create();
    // No source counts for more rows than the median one, or than a few dozen
    double maxVote = Math.max(50, Spread.median(sound.stream().mapToDouble(LabelStatistics::rows)));
    for (LabelStatistics own : sound) {
      own.confusion()
          .forEachEntry(
              (pair, count) ->
                  confusion.add(pair, (int) Math.round(count * Math.min(1, maxVote / own.rows()))));
    }
    List<LabelStatistics> large =
        all.stream().filter(own -> own.rows() >= AgreementCheck.MIN_ROWS).toList();
    agreement = new AgreementCheck(sound, !regression, large.size());
    constants = new ConstantCheck(all, confusion, classNames);
    classes = new ClassCheck(all, confusion, classNames);
    noise =
        Math.sqrt(
            Math.max(
                1e-4,
                Spread.median(
                    large.stream()
                        .mapToDouble(
                            own ->
                                own.labelVariance()
                                    + own.predictionVariance()
                                    - 2 * own.covariance()))));
    offsets =
        Spread.of(
            large.stream()
                .map(
                    own ->
                        new Spread.Estimate(own.offset(), noise / Math.sqrt((double) own.rows())))
                .toList());
  }

  /** Returns a finding for each source, in their order. Fewer than half of them are faults. */
  public List<SourceFinding> findings() {
    List<Evidence> all = IntStream.range(0, sources.size()).mapToObj(this::gravest).toList();
    boolean minority =
        2 * all.stream().filter(evidence -> evidence.diagnosis().isFault()).count() < all.size();
    List<SourceFinding> findings = new ArrayList<>();
    for (SourceStatistics source : sources) {
      Evidence evidence = all.get(findings.size());
      findings.add(
          new SourceFinding(
              source.name(),
              source.labels().rows(),
              minority ? evidence.diagnosis() : Diagnosis.NOT_JUDGED,
              evidence.strength(),
              source.labels().agreement(),
              minority
                  ? evidence.text()
                  : "no majority of the sources agrees; " + evidence.text()));
    }
    return findings;
  }

  private Evidence gravest(int source) {
    LabelStatistics own = sources.get(source).labels();
    List<Evidence> all = new ArrayList<>();
    long rejected = sources.get(source).rejectedRows();
    if (rejected > 0) {
      all.add(
          Evidence.of(
              rejected >= Math.max(AgreementCheck.MIN_ROWS, own.rows() / 4)
                  ? Diagnosis.OTHER_LABELS
                  : Diagnosis.DIFFERS,
              Math.sqrt((double) rejected),
              "%d of its labels are none of the other sources' classes, and are left out",
              rejected));
    }
    for (int column = 0; column < units.size(); column++) {
      if (units.get(column).differs(source)) {
        all.add(unit(source, column));
      }
    }
    classes
        .ownClasses(own)
        .ifPresentOrElse(
            all::add,
            () -> {
              constants.about(own).ifPresent(all::add);
              classes.swap(own).ifPresent(all::add);
              all.add(classes.refine(own, agreement.about(own)));
            });
    if (regression && isOffset(own) && Math.abs(own.offset()) > noise) {
      all.add(
          Evidence.of(
              Diagnosis.DIFFERS,
              offsetErrors(own),
              "its labels are %s than other sources give to such rows",
              own.offset() > 0 ? "higher" : "lower"));
    }
    return Collections.min(
        all,
        Comparator.comparing(Evidence::diagnosis)
            .thenComparingDouble(evidence -> -evidence.strength()));
  }

  private double offsetErrors(LabelStatistics own) {
    return Math.abs(own.offset() - offsets.centre())
        / StrictMath.hypot(
            noise / Math.sqrt((double) own.rows()), Math.max(offsets.deviation(), 0.1 * noise));
  }

  private boolean isOffset(LabelStatistics own) {
    return own.rows() >= AgreementCheck.MIN_ROWS
        && offsetErrors(own) > Spread.threshold(sources.size());
  }

  /**
   * A small factor is a fault only if it is a known one, or the labels no longer fit the inputs.
   */
  private Evidence unit(int source, int column) {
    UnitCheck check = units.get(column);
    boolean fault =
        check.isGross(source)
            || (check.isLikely(source)
                && (check.isConversion(source) || isOffset(sources.get(source).labels())));
    double factor =
        Doubles.constrainToRange(check.factor(source), Double.MIN_NORMAL, Double.MAX_VALUE);
    return Evidence.of(
        fault ? Diagnosis.OTHER_UNIT : Diagnosis.DIFFERS,
        check.evidence(source),
        "its column %s %s: the values are about %s times the median source's",
        Evidence.quoted(columns.get(column)),
        fault ? "looks like another unit" : "has other cases, or another unit",
        Escape.excerpt(
            new BigDecimal(factor, new MathContext(2)).stripTrailingZeros().toPlainString()));
  }
}
