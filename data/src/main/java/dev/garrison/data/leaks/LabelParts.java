package dev.garrison.data.leaks;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.core.text.Escape;
import dev.garrison.data.statistics.Indices;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Finds, for {@link LabelLeaks}, the class or the range of the label that a column gives away. It
 * looks at categories, codes and gaps, but not at a measurement's size, which often sets one class
 * apart honestly. Immutable.
 */
final class LabelParts {
  /** The number of rows that a class or a range needs, and that the rest needs too. */
  private static final int MIN_ROWS = 20;

  private static final double MIN_CLASS_SHARE = 0.01;

  /** The share of the variation between one class and the rest that a column must explain. */
  private static final double MIN_EXPLAINED = 0.95;

  /** A column with more distinct numbers is a measurement. */
  private static final int MAX_CODES = 10;

  /**
   * A column is filled only for one class if the others have under this share of the cells that
   * chance would give them.
   */
  private static final double MAX_STRAY_SHARE = 0.02;

  private final RawColumn label;
  private final double[] labels;
  private final int[] classSizes;

  /** The labels as quantities; NaN for a class whose name is no number. */
  private final double[] quantities;

  LabelParts(RawColumn label, double[] labels) {
    this.label = label;
    this.labels = labels;
    classSizes = new int[label.words().size()];
    quantities = labels.clone();
    for (int row = 0; label.isCategory() && row < labels.length; row++) {
      classSizes[(int) labels[row]]++;
      Double number = Doubles.tryParse(label.words().get((int) labels[row]));
      quantities[row] = number == null ? Double.NaN : number;
    }
  }

  /**
   * Describes what a column gives away. It takes a cell for each label, which is NaN where it is
   * unknown.
   */
  Optional<String> givenBy(RawColumn column, double[] cells) {
    boolean discrete =
        column.isCategory()
            || DoubleStream.of(cells)
                    .filter(Double::isFinite)
                    .distinct()
                    .limit(MAX_CODES + 1)
                    .count()
                <= MAX_CODES;
    // Of a measurement, it only counts whether a cell is missing, zero or filled.
    if (!discrete && DoubleStream.of(cells).allMatch(value -> Math.abs(value) > 0)) {
      return Optional.empty();
    }
    DoubleUnaryOperator group = cell -> discrete ? cell : Math.abs(Math.signum(cell));
    List<int[]> groups =
        Indices.grouped(
            cells.length, row -> Double.doubleToLongBits(group.applyAsDouble(cells[row])));
    if (groups.size() < 2) {
      return Optional.empty();
    }
    Optional<String> ofClass =
        label.isCategory()
            ? separatedClass(groups)
                .map(this::describe)
                .or(() ->
                    onlyFilledClass(cells).map(only -> describe(only) + " wherever it is known"))
            : Optional.empty();
    return ofClass.or(
        () -> areBins(groups, cells) ? Optional.of("the label's range") : Optional.empty());
  }

  private String describe(int index) {
    return "the class \"" + Escape.excerpt(label.words().get(index)) + "\"";
  }

  /**
   * Compares each class with the rest: its variance within the groups against its whole variance.
   */
  private Optional<Integer> separatedClass(List<int[]> groups) {
    double[] within = new double[classSizes.length];
    for (int[] group : groups) {
      Multiset<Integer> classes =
          HashMultiset.create(Lists.transform(Ints.asList(group), row -> (int) labels[row]));
      for (int index : classes.elementSet()) {
        double count = classes.count(index);
        // A value that occurs once predicts nothing, so its row counts as unexplained.
        within[index] +=
            group.length == 1 ? 1 : count * (group.length - count) / (group.length - 1);
      }
    }
    double minSize = Math.max(MIN_ROWS, MIN_CLASS_SHARE * labels.length);
    return IntStream.range(0, classSizes.length)
        .filter(k -> Math.min(classSizes[k], labels.length - classSizes[k]) >= minSize)
        .filter(k -> within[k] <= (1 - MIN_EXPLAINED) * classSizes[k] * shareOfOthers(k))
        .boxed()
        .findFirst();
  }

  private Optional<Integer> onlyFilledClass(double[] cells) {
    int[] filled = new int[classSizes.length];
    IntStream.range(0, cells.length)
        .filter(row -> !Double.isNaN(cells[row]))
        .forEach(row -> filled[(int) labels[row]]++);
    int known = IntStream.of(filled).sum();
    int commonest = Ints.indexOf(filled, Ints.max(filled));
    double expectedStrays = known * shareOfOthers(commonest);
    return expectedStrays >= Math.max(MIN_ROWS, MIN_CLASS_SHARE * labels.length)
            && known - filled[commonest] <= MAX_STRAY_SHARE * expectedStrays
        ? Optional.of(commonest)
        : Optional.empty();
  }

  private double shareOfOthers(int index) {
    return 1 - (double) classSizes[index] / labels.length;
  }

  /**
   * Returns whether the labels of the groups, with or without that of the unknown cells, lie in
   * disjoint ranges.
   */
  private boolean areBins(List<int[]> groups, double[] cells) {
    return areDisjoint(groups)
        || areDisjoint(groups.stream().filter(group -> !Double.isNaN(cells[group[0]])).toList());
  }

  private boolean areDisjoint(List<int[]> groups) {
    if (groups.stream().filter(group -> group.length >= MIN_ROWS).count() < 2) {
      return false;
    }
    List<DoubleSummaryStatistics> ranges =
        groups.stream()
            .map(group ->
                IntStream.of(group).mapToDouble(row -> quantities[row]).summaryStatistics())
            .sorted(Comparator.comparingDouble(DoubleSummaryStatistics::getMin))
            .toList();
    return IntStream.range(1, ranges.size())
        .allMatch(k -> ranges.get(k - 1).getMax() < ranges.get(k).getMin());
  }
}
