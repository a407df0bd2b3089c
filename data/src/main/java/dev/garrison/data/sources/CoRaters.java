package dev.garrison.data.sources;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.math.StatsAccumulator;
import dev.garrison.data.items.Items;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges a rater against those who labelled the same items. Its <i>skill</i> is its covariance with
 * them, over theirs with each other. Hard items lower both, so they explain no low skill.
 * Immutable.
 */
final class CoRaters {
  /** An item's further answers are not compared with. */
  private static final int MAX_CO_RATERS = 20;

  /** The skill, its standard errors above 0, and those below one half. */
  private record Skill(int items, double value, double aboveChance, double belowHalf) {}

  private final RowSources sources;
  private final Items items;
  private final IntFunction<double[]> targets;
  private final int[][] rows;
  private final int[][] answers;

  /** Takes each source's rows, and the trusted sources, of which each answers an item once. */
  CoRaters(Dataset data, int[][] rows, IntFunction<double[]> targets, IntPredicate trusted) {
    this.rows = rows;
    this.targets = targets;
    sources = data.rowSources().orElseThrow();
    items = Items.byInputs(data);
    answers =
        Stream.of(items.rows())
            .map(item ->
                firstOfEach(item, sources::sourceOf)
                    .filter(row -> trusted.test(sources.sourceOf(row)))
                    .toArray())
            .map(item -> ReferenceModel.sample(item, MAX_CO_RATERS))
            .toArray(int[][]::new);
    // Guessers who answer many items would blur each other's comparisons
    BitSet poor = new BitSet();
    for (int source = 0; source < rows.length; source++) {
      poor.set(source, contradict(source));
    }
    Arrays.setAll(
        answers,
        item ->
            IntStream.of(answers[item]).filter(row -> !poor.get(sources.sourceOf(row))).toArray());
  }

  private boolean isPoor(Skill skill) {
    return skill.belowHalf() > Spread.threshold(rows.length);
  }

  /** Returns a sample of a source's rows, with one for each item. */
  private int[] distinct(int source) {
    return firstOfEach(ReferenceModel.sample(rows[source], NumericColumns.MAX_ROWS), items::itemOf)
        .toArray();
  }

  private static IntStream firstOfEach(int[] rows, IntFunction<Integer> key) {
    Set<Integer> seen = new HashSet<>();
    return IntStream.of(rows).filter(row -> seen.add(key.apply(row)));
  }

  /** Returns the verdict on a source's agreement, given the reference model's. */
  Evidence about(int source, LabelStatistics own, Evidence byModel) {
    int[] distinct = distinct(source);
    Skill skill = skill(distinct, -1).orElse(null);
    if (skill == null) {
      return byModel;
    }
    // Sources that copy its rows cannot accuse one whose labels the model confirms
    if (isPoor(skill)
        && byModel.diagnosis() != Diagnosis.CONSISTENT
        && !byModel.diagnosis().isFault()
        && holdsWithoutAnyCoRater(distinct)) {
      return own.modeRows() == own.rows()
          ? evidence(Diagnosis.CONSTANT_LABELS, "are constant", skill)
          : skill.value() < -0.5
              ? evidence(Diagnosis.SWAPPED_LABELS, "look swapped", skill)
              : evidence(Diagnosis.RANDOM_LABELS, "look random", skill);
    } else if (2L * skill.items() <= Math.min(own.rows(), NumericColumns.MAX_ROWS)
        || (byModel.diagnosis().isFault() && skill.belowHalf() > 0)) {
      // Good answers to a few shared items do not clear the other rows
      return byModel;
    } else if (skill.belowHalf() > 2) {
      return evidence(Diagnosis.DIFFERS, "are often not its co-raters'", skill);
    } else if (skill.belowHalf() < 0 && skill.aboveChance() > 2) {
      return evidence(Diagnosis.CONSISTENT, "follow its co-raters'", skill);
    }
    return byModel.diagnosis().isFault()
        ? evidence(Diagnosis.NOT_JUDGED, "can be neither confirmed nor faulted", skill)
        : byModel;
  }

  /** Returns whether a source clearly agrees less than half as well as its co-raters do. */
  boolean contradict(int source) {
    return skill(distinct(source), -1).filter(this::isPoor).isPresent();
  }

  private static Evidence evidence(Diagnosis diagnosis, String verdict, Skill skill) {
    return Evidence.of(
        diagnosis,
        skill.belowHalf(),
        "its labels %s: on %d shared items, it agrees with them %.2f times as well as its co-raters agree with each other",
        verdict,
        skill.items(),
        skill.value());
  }

  /** One source that copies another's answers would otherwise set the bar for a third. */
  private boolean holdsWithoutAnyCoRater(int[] own) {
    Multiset<Integer> coRaters = LinkedHashMultiset.create();
    IntStream.of(own)
        .flatMap(row -> others(row, -1))
        .forEach(row -> coRaters.add(sources.sourceOf(row)));
    return Multisets.copyHighestCountFirst(coRaters).elementSet().stream()
        .limit(MAX_CO_RATERS)
        .allMatch(without -> skill(own, without).filter(rest -> rest.belowHalf() > 2).isPresent());
  }

  private IntStream others(int row, int without) {
    return IntStream.of(answers[items.itemOf(row)])
        .filter(other ->
            sources.sourceOf(other) != sources.sourceOf(row) && sources.sourceOf(other) != without);
  }

  /** Returns empty if too few of the rows have two co-raters, or if those do not agree at all. */
  private Optional<Skill> skill(int[] own, int without) {
    int[] shared = IntStream.of(own).filter(row -> others(row, without).count() > 1).toArray();
    if (shared.length < AgreementCheck.MIN_ROWS) {
      return Optional.empty();
    }
    List<double[]> labels = centred(IntStream.of(shared).mapToObj(targets).toList());
    List<List<double[]>> byItem =
        IntStream.of(shared)
            .mapToObj(row -> others(row, without).mapToObj(targets).toList())
            .toList();
    List<double[]> consensus = centred(byItem.stream().map(Ridge::mean).toList());
    double[] scatter = byItem.stream().mapToDouble(item -> meanSquare(centred(item))).toArray();
    // A rater of values may use a narrower or a wider scale than they do
    double theirVariance = meanSquare(consensus) + Arrays.stream(scatter).average().orElseThrow();
    double scale =
        labels.get(0).length > 1
            ? 1
            : Math.sqrt(theirVariance / Math.max(1e-12, meanSquare(labels)));
    StatsAccumulator mine = new StatsAccumulator();
    StatsAccumulator gap = new StatsAccumulator();
    for (int k = 0; k < shared.length; k++) {
      double withThem = scale * Ridge.dot(labels.get(k), consensus.get(k));
      double amongThem =
          Ridge.dot(consensus.get(k), consensus.get(k)) - scatter[k] / (byItem.get(k).size() - 1);
      mine.add(withThem);
      gap.add(amongThem / 2 - withThem);
    }
    double theirs = 2 * (gap.mean() + mine.mean());
    return Optional.of(
            new Skill(
                shared.length,
                mine.mean() / theirs,
                Spread.errorsFromZero(mine.snapshot()),
                Spread.errorsFromZero(gap.snapshot())))
        .filter(skill -> theirs > 0);
  }

  private static List<double[]> centred(List<double[]> vectors) {
    double[] mean = Ridge.mean(vectors);
    List<double[]> copies = vectors.stream().map(double[]::clone).toList();
    copies.forEach(vector -> Ridge.addScaled(vector, mean, -1));
    return copies;
  }

  private static double meanSquare(List<double[]> vectors) {
    return vectors.stream()
        .mapToDouble(vector -> Ridge.dot(vector, vector))
        .average()
        .orElseThrow();
  }
}
