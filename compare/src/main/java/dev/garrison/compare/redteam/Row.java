package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.math.Stats;
import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.assessment.IdleSeeds;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/**
 * The completed runs of one attack. Its statistics are those of the {@link #counted} runs.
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
        : counted().trials.stream()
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
    return counted().trials.stream().mapToDouble(value).boxed().collect(Stats.toStats());
  }

  /** Mean final score over the seeds. */
  double mean() {
    return stats(Trial::last).mean();
  }

  /** Sample standard deviation of the final score; empty for one seed. */
  OptionalDouble deviation() {
    return counted().trials.size() > 1 && Double.isFinite(mean())
        ? OptionalDouble.of(stats(Trial::last).sampleStandardDeviation())
        : OptionalDouble.empty();
  }

  /** The run with the worst final score. */
  Trial worst() {
    return counted().trials.stream().min(Comparator.comparingDouble(Trial::merit)).orElseThrow();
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

  /** A rate of the runs in which an attacker acted, and for which it is defined. */
  DoubleStream rates(ToDoubleFunction<Detail> rate) {
    return trials.stream()
        .filter(trial -> !trial.isIdle())
        .map(Trial::detail)
        .mapToDouble(rate)
        .filter(Double::isFinite);
  }

  /** The distinct remarks of the runs on their attack. */
  List<String> remarks() {
    return IdleSeeds.remarks(trials, Trial::isIdle, trial -> trial.detail().remarks());
  }

  /** Returns the row without the runs in which no attacker acted, unless it has no others. */
  Row counted() {
    return new Row(attack, ImmutableList.copyOf(IdleSeeds.counted(trials, Trial::isIdle)));
  }

  /** Returns the number of runs in which no attacker acted. */
  long idle() {
    return trials.stream().filter(Trial::isIdle).count();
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

  /**
   * Returns the row with the worst mean score, which is the clean one if no attack lowers that.
   * Every table and sentence takes the worst attack from here. A halted run has the score of its
   * initial model, so it counts only if all runs halted.
   */
  static Row worstOf(List<Row> rows) {
    Comparator<Row> worstFirst =
        Comparator.comparing((Row row) -> row.idle() == row.trials.size())
            .thenComparingDouble(Row::merit)
            .thenComparing(Row::isClean)
            .thenComparing(Row::attack);
    return Collections.min(trainedOrAll(rows), worstFirst);
  }

  /** Returns the rows without halted runs, or all rows if every run halted. */
  static List<Row> trainedOrAll(List<Row> rows) {
    List<Row> trained = rows.stream().flatMap(row -> row.trained().stream()).toList();
    return trained.isEmpty() ? rows : trained;
  }

  boolean isClean() {
    return attack.equals(RedTeamRequest.NONE);
  }

  /** Total number of steps without an update, in all runs. */
  long skipped() {
    return trials.stream().mapToLong(Trial::skipped).sum();
  }
}
