package dev.garrison.data.tables.inference;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.math.Quantiles;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Words;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Scaling;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Merges what the sites tell about one column, of which f reports may be false. */
sealed class ColumnMerge permits ShardColumnMerge {
  final List<ColumnSummary> reports;
  final int f;

  /** Takes at most one report of each site, and at least one in all. */
  ColumnMerge(List<ColumnSummary> reports, int f) {
    this.reports = reports;
    this.f = f;
  }

  /** The commonest value, if more than f votes have it. A tie goes to the first by its text. */
  static <T> Optional<T> elected(Stream<T> votes, int f) {
    Multiset<T> counts = HashMultiset.create(votes.toList());
    return counts.elementSet().stream()
        .filter(value -> counts.count(value) > f)
        .min(
            Comparator.<T>comparingInt(value -> -counts.count(value))
                .thenComparing(String::valueOf));
  }

  String name() {
    return elected(reports.stream().map(ColumnSummary::name), 0).orElseThrow();
  }

  Optional<String> unit() {
    return elected(reports.stream().map(ColumnSummary::unit), f).filter(unit -> !unit.isEmpty());
  }

  /** The column; empty if too few reports agree on its kind and its values. */
  Optional<Column> column() {
    Kind kind = kind().orElse(Kind.DROP);
    return switch (kind) {
      case DROP -> Optional.empty();
      case TEXT ->
          Optional.of(new Column.Text(name(), TextHashing.DEFAULT_BUCKETS, TextHashing.REVISION));
      case CATEGORY -> categorical();
      case NUMBER, DATE ->
          scaling(kind).map(own -> new Column.Numeric(name(), kind == Kind.DATE, own, own.mean()));
    };
  }

  Optional<Kind> kind() {
    return elected(reports.stream().map(ColumnSummary::kind).filter(kind -> kind != Kind.DROP), f);
  }

  /**
   * Medians lie within the honest reports' range if there are 2f + 1. Among fewer, a report counts
   * only if it is close to f others, so that it or one of them is honest. Constant columns do not
   * vote: among their zeros, a false deviation just above zero could be the median.
   */
  Optional<Scaling> scaling(Kind kind) {
    List<ColumnSummary> varying =
        reports.stream().filter(one -> one.kind() == kind && one.deviation() > 0).toList();
    List<ColumnSummary> voters =
        varying.size() > 2 * f
            ? varying
            : varying.stream()
                .filter(one -> varying.stream().filter(other -> areClose(one, other)).count() > f)
                .toList();
    if (voters.isEmpty()) {
      return Optional.empty();
    }
    double mean = centre(voters);
    return Optional.of(rounded(mean, Quantiles.median().compute(spreads(voters, mean))));
  }

  static double centre(List<ColumnSummary> voters) {
    return Quantiles.median().compute(voters.stream().map(ColumnSummary::mean).toList());
  }

  /** In ascending order. */
  static double[] spreads(List<ColumnSummary> voters, double centre) {
    return voters.stream().mapToDouble(one -> one.spreadAround(centre)).sorted().toArray();
  }

  static Scaling rounded(double mean, double deviation) {
    return new Scaling(
        Summarizer.rounded(mean, deviation), Summarizer.rounded(deviation, deviation));
  }

  private static boolean areClose(ColumnSummary one, ColumnSummary other) {
    return one.spreadAround(other.mean()) <= SummaryDifferences.RATIO * other.deviation()
        && other.spreadAround(one.mean()) <= SummaryDifferences.RATIO * one.deviation();
  }

  /** The categories that more than f sites have, in one spelling or else in similar ones. */
  Optional<Column> categorical() {
    Multiset<String> same = votes(Words::same);
    Multiset<String> alike = votes(Words::alike);
    Set<String> chosen =
        new HashSet<>(Sets.filter(same.elementSet(), word -> same.count(word) > f));
    same.stream()
        .collect(Collectors.groupingBy(Words::alike))
        .forEach((key, spellings) -> {
          if (alike.count(key) > f) {
            chosen.add(elected(spellings.stream(), 0).orElseThrow());
          }
        });
    Comparator<String> order =
        Comparator.<String>comparingDouble(word -> Numbers.literal(word, ','))
            .thenComparing(Comparator.naturalOrder());
    return chosen.isEmpty()
        ? Optional.empty()
        : Optional.of(new Column.Categorical(name(), ImmutableList.sortedCopyOf(order, chosen)));
  }

  /** Each site votes once for a word, in however many spellings it lists it. */
  Multiset<String> votes(UnaryOperator<String> spelling) {
    return HashMultiset.create(
        reports.stream()
            .flatMap(one -> one.categories().keySet().stream().map(spelling).distinct())
            .toList());
  }
}
