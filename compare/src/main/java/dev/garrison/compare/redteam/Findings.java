package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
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
 * @param require the worst final score that passes
 * @param notes sentences on whose scores these are, and on controls that could not run
 */
record Findings(
    ImmutableList<Row> rows,
    ImmutableList<Long> seeds,
    int planned,
    double require,
    Targets targets,
    ScoresFile scores,
    List<String> notes) {
  private static final Comparator<Trial> WORST_FIRST = Comparator.comparingDouble(Trial::merit);

  Criterion metric() {
    return scores.metric();
  }

  /** Whether {@code --require} can fail a run. */
  boolean hasRequirement() {
    return require != metric().worst();
  }

  /** The side of the requirement on which runs fail. */
  String failingSide() {
    return metric().sign() > 0 ? "below" : "above";
  }

  /** The constant answer's score; NaN if it is unknown. */
  double constant() {
    return new Assessments(Lists.transform(trials(), Trial::model)).constant(metric());
  }

  /**
   * The rows that are compared with the controls: the clean one, and the worst attack's. An attack
   * that only stalls training says nothing about the rule, so the worst other one follows it.
   */
  List<Row> compared() {
    List<Row> attacked = rows.stream().filter(row -> !row.isClean()).toList();
    if (attacked.isEmpty()) {
      return rows;
    }
    Row lowest = Collections.min(attacked, Comparator.comparingDouble(Row::merit));
    String worst = Row.worstOf(attacked).attack();
    return Streams.concat(
            Row.clean(rows).stream(),
            Stream.of(lowest).filter(row -> row.halted() > 0),
            attacked.stream().filter(row -> row.attack().equals(worst)))
        .distinct()
        .toList();
  }

  /** The same runs by the score of the CSV files that do not name theirs. */
  Findings byUsualScore() {
    Criterion usual = scores.usual();
    return new Findings(
        Row.byDamage(Lists.transform(rows, row -> row.judged(usual))),
        seeds,
        planned,
        usual.worst(),
        targets,
        scores.judged(usual),
        notes);
  }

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

  /** Returns the greatest mean success of a targeted attack. */
  OptionalDouble worstMeanSuccess() {
    return rows.stream()
        .flatMapToDouble(row -> row.rates(Detail::success).average().stream())
        .max();
  }

  /** Returns the runs of the {@linkplain Row#worstOf worst attack}. */
  Row worstAttack() {
    return Row.worstOf(rows);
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

  /** Returns the attacks under which a run skipped most steps. */
  List<String> halting() {
    return rows.stream().filter(row -> row.halted() > 0).map(Row::attack).toList();
  }

  /** Returns the worst run of the worst attack. */
  Trial worst() {
    return worstAttack().worst();
  }

  /**
   * The attacks with a run that misses {@code require} or halted, the worst first; empty if there
   * are none.
   */
  Optional<String> below() {
    String below =
        judged()
            .flatMap(row -> row.trials().stream().filter(this::fails).min(WORST_FIRST).stream())
            .sorted(WORST_FIRST)
            .map(Findings::failure)
            .collect(Collectors.joining("; "));
    return below.isEmpty() ? Optional.empty() : Optional.of(below);
  }

  private static String failure(Trial trial) {
    String score = trial.halted() ? "(halts training)" : AttackTable.decimals(trial.last());
    return trial.key().attack() + " " + score;
  }

  private boolean fails(Trial trial) {
    return trial.merit() < metric().sign() * require || (hasRequirement() && trial.halted());
  }
}
