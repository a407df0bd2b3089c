package dev.garrison.compare.sweep.results;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.assessment.IdleSeeds;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.Metric;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runs of one setting.
 *
 * @param entries one for each seed
 * @param runs those with a result, by seed
 */
record Cell(List<SweepFile.Entry> entries, SortedMap<Long, FinishedRun> runs) {
  static List<Cell> of(Stream<SweepFile.Entry> entries, RunStore store) {
    List<Cell> cells = new ArrayList<>();
    for (Collection<SweepFile.Entry> same :
        Multimaps.index(entries.toList(), entry -> List.of(entry.cell(), entry.tuned()))
            .asMap()
            .values()) {
      SortedMap<Long, FinishedRun> runs = new TreeMap<>();
      same.stream()
          .filter(entry -> store.run(entry.key()).isDone())
          .forEach(entry -> runs.put(entry.seed(), FinishedRun.read(store.run(entry.key()))));
      cells.add(new Cell(List.copyOf(same), runs));
    }
    return cells;
  }

  /**
   * Returns the runs that a mean counts, by seed: those in which an attacker acted, or else all.
   */
  SortedMap<Long, FinishedRun> counted() {
    List<Long> seeds = IdleSeeds.counted(runs.keySet(), seed -> runs.get(seed).isIdle());
    return new TreeMap<>(Maps.toMap(seeds, runs::get));
  }

  Setting setting() {
    return entries.get(0).cell().with(tuned());
  }

  Setting tuned() {
    return entries.get(0).tuned().without(Setting.VALIDATION);
  }

  boolean isPossible() {
    return entries.get(0).obstacle().isEmpty();
  }

  /** Whether it can run, and has no result yet. */
  boolean isPending() {
    return isPossible() && runs.isEmpty();
  }

  /** Whether a cell has a metric, or may still get it. */
  static boolean mayHave(List<Cell> cells, String metric) {
    return cells.stream().anyMatch(cell -> cell.has(metric) || cell.isPending());
  }

  boolean has(String metric) {
    return runs.values().stream().anyMatch(run -> run.has(metric));
  }

  /** Refuses a score that no cell has, once each has a result. The prefix is that of its key. */
  static void require(List<Cell> cells, String prefix, Criterion metric) {
    if (mayHave(cells, prefix + metric.key())) {
      return;
    }
    List<String> keys =
        cells.stream()
            .flatMap(cell -> cell.runs.values().stream())
            .flatMap(run -> run.result().scores().keySet().stream())
            .filter(key -> key.startsWith(prefix))
            .map(key -> key.substring(prefix.length()))
            .toList();
    if (!keys.isEmpty()) {
      throw metric.absent(keys);
    }
  }

  Assessments models(boolean validation) {
    return new Assessments(runs.values().stream().map(run -> run.model(validation)).toList());
  }

  /** The number of runs whose final model is useless. */
  long useless() {
    return runs.values().stream().filter(FinishedRun::isUseless).count();
  }

  SortedSet<Long> steps() {
    return runs.values().stream()
        .flatMap(run -> run.evaluations().keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  double[] at(long step, String metric) {
    return counted().values().stream().mapToDouble(run -> run.at(step, metric)).toArray();
  }

  /** The first step at which the mean over the seeds is best; -1 without the metric. */
  long bestStep(String metric) {
    long best = -1;
    double record = Double.NEGATIVE_INFINITY;
    for (long step : steps()) {
      double merit = merit(step, metric);
      if (merit > record) {
        record = merit;
        best = step;
      }
    }
    return has(metric) ? best : -1;
  }

  /**
   * How good the cell is on its validation examples: greater is better. NaN without any, and least
   * if a run skipped most steps.
   *
   * @param atBestStep whether its best step counts, or its last
   * @param by empty for the accuracy, or a regression's loss
   */
  double validation(boolean atBestStep, Optional<Criterion> by) {
    if (runs.values().stream().anyMatch(FinishedRun::skippedMostSteps)) {
      return Double.NEGATIVE_INFINITY;
    }
    Criterion score = by.orElse(has(EvaluationLine.ACCURACY) ? Criterion.ACCURACY : Criterion.LOSS);
    String metric = EvaluationLine.VALIDATION + score.key();
    return score.sign()
        * Statistics.mean(at(atBestStep ? bestStep(metric) : Long.MAX_VALUE, metric));
  }

  private double merit(long step, String metric) {
    return (Metric.isHigherBetter(metric) ? 1 : -1) * Statistics.mean(at(step, metric));
  }
}
