package dev.garrison.compare.sweep.results;

import com.google.common.collect.Comparators;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.results.records.EvaluationLine;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses among the candidates of a sweep's first stage. It never looks at the test examples. */
public final class Tuning {
  /** By defence and candidate, a score for each attack: the worst first. */
  private final Map<Setting, Map<Setting, Multiset<Double>>> merits = new HashMap<>();

  /**
   * Chooses by a score, and refuses one that the runs lack. The default is accuracy, or else loss.
   */
  public Tuning(
      List<SweepFile.Entry> entries,
      RunStore store,
      boolean atBestStep,
      Optional<Criterion> metric) {
    List<Cell> cells = Cell.of(entries.stream(), store);
    metric.ifPresent(one -> Cell.require(cells, EvaluationLine.VALIDATION, one));
    for (Cell cell : cells) {
      double merit = cell.validation(atBestStep, metric);
      double least = cell.isPossible() ? -Double.MAX_VALUE : Double.NEGATIVE_INFINITY;
      merits
          .computeIfAbsent(defence(cell.entries().get(0).cell()), first -> new LinkedHashMap<>())
          .computeIfAbsent(cell.tuned(), first -> TreeMultiset.create())
          .add(Double.isFinite(merit) ? merit : least);
    }
  }

  /** A defender does not know the attack, so cells that differ only in that get the same values. */
  public static Setting defence(Setting cell) {
    return cell.without("attack")
        .without("local-attack")
        .without("nb-real-byz-workers")
        .without("label")
        .without(Setting.SEEDS)
        .without(Setting.PUBLISHED);
  }

  /**
   * The candidate with the best validation score under its worst attack. Ties go to the next worst
   * attack, and in the end to the first candidate.
   */
  public Setting choice(Setting cell) {
    return Collections.max(
            merits.get(defence(cell)).entrySet(),
            Map.Entry.comparingByValue(
                Comparators.<Double, Double>lexicographical(Double::compare)))
        .getKey();
  }

  /** Returns a candidate's worst validation score, signed so that more is better; NaN if none. */
  public double worstMerit(Setting cell, Setting candidate) {
    double worst = Collections.min(merits.get(defence(cell)).get(candidate));
    return worst > -Double.MAX_VALUE ? worst : Double.NaN;
  }
}
