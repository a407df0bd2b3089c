package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.math.Stats;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * The completed runs of one attack.
 *
 * @param attack as the user gave it
 * @param trials at least one, by seed
 */
record Row(String attack, ImmutableList<Trial> trials) {
  /** A row per attack that has trials, in the order of {@code attacks}. */
  static ImmutableList<Row> of(List<String> attacks, List<Trial> trials) {
    ImmutableList.Builder<Row> rows = ImmutableList.builder();
    for (String attack : attacks) {
      ImmutableList<Trial> own =
          trials.stream()
              .filter(trial -> trial.key().attack().equals(attack))
              .sorted(Comparator.comparingLong(trial -> trial.key().seed()))
              .collect(ImmutableList.toImmutableList());
      if (!own.isEmpty()) {
        rows.add(new Row(attack, own));
      }
    }
    return rows.build();
  }

  /** Returns the attack's name in a table of these rows. */
  String label(Collection<Row> all) {
    return PythonNames.shownAmong(attack, all.stream().map(Row::attack).toList());
  }

  /** Orders attacks: the clean runs first, then by increasing merit. */
  static Comparator<String> cleanFirst(ToDoubleFunction<String> merit) {
    return Comparator.<String, Boolean>comparing(attack -> !attack.equals(RedTeamRequest.NONE))
        .thenComparingDouble(merit)
        .thenComparing(Comparator.naturalOrder());
  }

  /** The rows by decreasing damage, after the clean runs. */
  static ImmutableList<Row> byDamage(List<Row> rows) {
    Map<String, Double> means = rows.stream().collect(Collectors.toMap(Row::attack, Row::merit));
    return ImmutableList.sortedCopyOf(
        Comparator.comparing(Row::attack, cleanFirst(means::get)), rows);
  }

  /** The clean runs; empty if there are none. */
  static Optional<Row> clean(List<Row> rows) {
    return rows.stream().filter(row -> row.attack().equals(RedTeamRequest.NONE)).findAny();
  }

  /**
   * The mean change of final score compared to the clean runs. Uses only seeds that both rows have;
   * empty if there are none, or if this is the clean row.
   */
  OptionalDouble difference(Row clean) {
    return attack.equals(clean.attack())
        ? OptionalDouble.empty()
        : trials.stream()
            .flatMap(trial ->
                clean.only(trial.key().seed()).stream().map(other -> trial.last() - other.mean()))
            .mapToDouble(Double::doubleValue)
            .filter(change -> !Double.isNaN(change))
            .average();
  }

  /** The row with only the run of one seed; empty if there is no such run. */
  Optional<Row> only(long seed) {
    return trials.stream()
        .filter(trial -> trial.key().seed() == seed)
        .findAny()
        .map(trial -> new Row(attack, ImmutableList.of(trial)));
  }

  Criterion metric() {
    return trials.get(0).metric();
  }

  /** The same runs by another score. */
  Row judged(Criterion by) {
    return new Row(
        attack, ImmutableList.copyOf(Lists.transform(trials, trial -> trial.judged(by))));
  }

  Assessments models() {
    return new Assessments(Lists.transform(trials, Trial::model));
  }

  /** The mean, with the sign that makes more better. */
  double merit() {
    return metric().sign() * mean();
  }

  private Stats stats(ToDoubleFunction<Trial> value) {
    return trials.stream().mapToDouble(value).boxed().collect(Stats.toStats());
  }

  /** Mean final score over the seeds. */
  double mean() {
    return stats(Trial::last).mean();
  }

  /** Sample standard deviation of the final score; empty for one seed. */
  OptionalDouble deviation() {
    return trials.size() > 1 && Double.isFinite(mean())
        ? OptionalDouble.of(stats(Trial::last).sampleStandardDeviation())
        : OptionalDouble.empty();
  }

  /** The run with the worst final score. */
  Trial worst() {
    return trials.stream().min(Comparator.comparingDouble(Trial::merit)).orElseThrow();
  }

  /** The greatest final score. */
  double greatest() {
    return stats(Trial::last).max();
  }

  /** The best final score. */
  double top() {
    return metric().sign() * stats(Trial::merit).max();
  }

  /** Mean over the seeds of the best score during a run. */
  double best() {
    return stats(Trial::best).mean();
  }

  /** Mean time of a run in seconds. */
  double seconds() {
    return stats(Trial::seconds).mean();
  }

  /** A rate of the runs for which it is defined. */
  DoubleStream rates(ToDoubleFunction<Detail> rate) {
    return trials.stream().map(Trial::detail).mapToDouble(rate).filter(Double::isFinite);
  }

  /** The distinct remarks of the runs on their attack. */
  List<String> remarks() {
    return trials.stream().flatMap(trial -> trial.detail().remarks().stream()).distinct().toList();
  }

  long diverged() {
    return trials.stream().filter(Trial::diverged).count();
  }

  /** Returns the number of runs that skipped most steps. */
  long halted() {
    return trials.stream().filter(Trial::halted).count();
  }

  /** Returns the row without its halted runs; empty if it has no others. */
  Optional<Row> trained() {
    ImmutableList<Trial> trained =
        trials.stream().filter(trial -> !trial.halted()).collect(ImmutableList.toImmutableList());
    return trained.isEmpty() ? Optional.empty() : Optional.of(new Row(attack, trained));
  }

  /** Returns the rows without halted runs, or all rows if every run halted. */
  static List<Row> trainedOrAll(List<Row> rows) {
    List<Row> trained = rows.stream().flatMap(row -> row.trained().stream()).toList();
    return trained.isEmpty() ? rows : trained;
  }

  /** Total number of steps without an update, in all runs. */
  long skipped() {
    return trials.stream().mapToLong(Trial::skipped).sum();
  }
}
