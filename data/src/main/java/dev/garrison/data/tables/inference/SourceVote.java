package dev.garrison.data.tables.inference;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Readings;
import dev.garrison.data.tables.reading.Row;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Gives each source one vote on what the columns hold, so that a few sources cannot change the task
 * by their size or by a stray label. Not thread-safe.
 */
final class SourceVote {
  private static final int MAX_CLASSES = 20;

  /** What one source's cells look like. */
  private static final class Ballot {
    /** For each column, the number of words less that of numbers and dates. */
    final int[] words;

    /** For each column, the number of dates less that of numbers. */
    final int[] dates;

    /** The different numeric labels, up to one more than classes can have. */
    final Set<Double> labels = new HashSet<>();

    Ballot(int columns) {
      words = new int[columns];
      dates = new int[columns];
    }
  }

  private final Map<String, Ballot> ballots = new HashMap<>();
  private final int source;
  private final int label;

  /** Takes the positions of the two columns. */
  SourceVote(int source, int label) {
    this.source = source;
    this.label = label;
  }

  /** Counts a cell that is not missing. */
  void add(Row row, int column, boolean word, boolean date) {
    Ballot ballot = ballots.computeIfAbsent(row.cell(source), name -> new Ballot(row.width()));
    ballot.words[column] += word ? 1 : -1;
    if (!word) {
      ballot.dates[column] += date ? 1 : -1;
    }
    if (column == label && ballot.labels.size() <= MAX_CLASSES) {
      number(row).ifPresent(ballot.labels::add);
    }
  }

  private Optional<Double> number(Row row) {
    // Adding zero turns -0 into 0
    return Optional.of(Numbers.read(row.cell(label)))
        .filter(Readings::isValid)
        .map(value -> value.any() + 0.0);
  }

  /** Returns the kind that most sources give a column, if the pooled cells suggest another. */
  Optional<Kind> overrule(int column, ColumnSurvey pooled) {
    int lead =
        ballots.values().stream().mapToInt(ballot -> Integer.signum(ballot.words[column])).sum();
    if (pooled.kind() != Kind.CATEGORY) {
      return Optional.of(Kind.CATEGORY).filter(kind -> lead > 0);
    }
    return Optional.of(pooled.valueKind())
        .filter(kind -> lead < 0 && (column != label || !pooled.holdsFewIntegers()));
  }

  /**
   * Returns whether most sources have dates or numbers in a column, if that is not the given kind.
   */
  Optional<Kind> overruleQuantity(int column, Kind pooled) {
    int lead =
        ballots.values().stream().mapToInt(ballot -> Integer.signum(ballot.dates[column])).sum();
    return Optional.of(lead > 0 ? Kind.DATE : Kind.NUMBER)
        .filter(kind -> lead != 0 && pooled.isQuantity() && kind != pooled);
  }

  /**
   * Decides on a label whose pooled numbers suggest a regression.
   *
   * @return a test for the rows that are outvoted, if all but a few sources use a few whole numbers
   */
  Optional<Predicate<Row>> strayLabels() {
    List<Set<Double>> used =
        ballots.values().stream()
            .map(ballot -> ballot.labels)
            .filter(labels -> !labels.isEmpty())
            .toList();
    Multiset<Double> votes = HashMultiset.create(Iterables.concat(used));
    int minority = (Math.min(used.size(), SourceScaling.MAX_VOTERS) - 1) / 2;
    Set<Double> common =
        votes.elementSet().stream()
            .filter(value -> value == Math.rint(value) && votes.count(value) > minority)
            .collect(Collectors.toSet());
    if (common.size() < 2
        || common.size() > MAX_CLASSES
        || used.stream().filter(labels -> !common.containsAll(labels)).count() > minority) {
      return Optional.empty();
    }
    // Rare classes stay if they come from sources that use nothing but a few whole numbers
    Set<Double> all =
        used.stream()
            .filter(labels ->
                labels.size() <= MAX_CLASSES
                    && labels.stream().allMatch(value -> value == Math.rint(value)))
            .flatMap(Set::stream)
            .collect(Collectors.toSet());
    Set<Double> classes = all.size() <= MAX_CLASSES ? all : common;
    return Optional.of(row -> number(row).filter(value -> !classes.contains(value)).isPresent());
  }
}
