package dev.garrison.tools.sweep.results;

import com.google.common.collect.Multimaps;
import dev.garrison.runner.records.EvaluationLine;
import dev.garrison.tools.sweep.grid.Setting;
import dev.garrison.tools.sweep.store.RunStore;
import dev.garrison.tools.sweep.store.SweepFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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

  Setting setting() {
    return entries.get(0).cell().with(tuned());
  }

  Setting tuned() {
    return entries.get(0).tuned().without(Setting.VALIDATION);
  }

  boolean isPossible() {
    return entries.get(0).obstacle().isEmpty();
  }

  boolean has(String metric) {
    return runs.values().stream().anyMatch(run -> run.has(metric));
  }

  SortedSet<Long> steps() {
    return runs.values().stream()
        .flatMap(run -> run.evaluations().keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  double[] at(long step, String metric) {
    return runs.values().stream().mapToDouble(run -> run.at(step, metric)).toArray();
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
   * How good the cell is on its validation examples: greater is better. NaN without any.
   *
   * @param atBestStep whether its best step counts, or its last
   */
  double validation(boolean atBestStep) {
    String metric =
        EvaluationLine.VALIDATION
            + (has(EvaluationLine.ACCURACY) ? EvaluationLine.ACCURACY : EvaluationLine.LOSS);
    return merit(atBestStep ? bestStep(metric) : Long.MAX_VALUE, metric);
  }

  private double merit(long step, String metric) {
    return (metric.endsWith(EvaluationLine.LOSS) ? -1 : 1) * Statistics.mean(at(step, metric));
  }
}
