package dev.garrison.tools.redteam;

import com.google.common.collect.ImmutableList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of a red team.
 *
 * @param rows one per attack with trials
 * @param seeds the requested seeds
 * @param planned number of requested runs
 * @param require least final accuracy that is required
 */
record Findings(
    ImmutableList<Row> rows,
    ImmutableList<Long> seeds,
    int planned,
    double require,
    Targets targets) {
  /** The rows that {@code --require} judges; all, while there are no others. */
  private Stream<Row> judged() {
    List<Row> judged =
        rows.stream().filter(row -> !targets.unnamed().contains(row.attack())).toList();
    return (judged.isEmpty() ? rows : judged).stream();
  }

  /** The greatest success of a targeted attack in any run. */
  OptionalDouble worstSuccess() {
    return rows.stream().flatMapToDouble(row -> row.rates(Detail::success)).max();
  }

  /** All runs, by attack and seed. */
  ImmutableList<Trial> trials() {
    return rows.stream()
        .flatMap(row -> row.trials().stream())
        .collect(ImmutableList.toImmutableList());
  }

  int done() {
    return trials().size();
  }

  boolean isComplete() {
    return done() == planned;
  }

  /** The run with the least final accuracy. If several are equal, prefers one under attack. */
  Trial worst() {
    return judged()
        .map(Row::worst)
        .min(
            Comparator.comparingDouble(Trial::last)
                .thenComparing(trial -> trial.key().attack().equals(RedTeamRequest.NONE)))
        .orElseThrow();
  }

  /**
   * The attacks whose worst final accuracy is below {@code require}, the worst first; empty if
   * there are none.
   */
  Optional<String> below() {
    List<Trial> below =
        judged()
            .map(Row::worst)
            .filter(trial -> trial.last() < require)
            .sorted(Comparator.comparingDouble(Trial::last))
            .toList();
    return below.isEmpty()
        ? Optional.empty()
        : Optional.of(
            below.stream()
                .map(t -> String.format(Locale.ROOT, "%s %.4f", t.key().attack(), t.last()))
                .collect(Collectors.joining("; ")));
  }
}
