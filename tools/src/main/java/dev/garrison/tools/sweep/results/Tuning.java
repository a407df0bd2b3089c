package dev.garrison.tools.sweep.results;

import dev.garrison.tools.sweep.grid.Setting;
import dev.garrison.tools.sweep.store.RunStore;
import dev.garrison.tools.sweep.store.SweepFile;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Chooses among the candidates of a sweep's first stage. It never looks at the test examples. */
public final class Tuning {
  private final Map<Setting, Map<Setting, Double>> worst = new HashMap<>();

  /** Reads the stage's runs. */
  public Tuning(List<SweepFile.Entry> entries, RunStore store) {
    for (Cell cell : Cell.of(entries.stream(), store)) {
      double merit = cell.validation();
      worst
          .computeIfAbsent(defence(cell.entries().get(0).cell()), first -> new LinkedHashMap<>())
          .merge(
              cell.tuned(),
              Double.isNaN(merit)
                  ? cell.isPossible() ? -Double.MAX_VALUE : Double.NEGATIVE_INFINITY
                  : merit,
              Math::min);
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

  /** The candidate with the best validation score under its worst attack. Ties: the first. */
  public Setting choice(Setting cell) {
    return Collections.max(worst.get(defence(cell)).entrySet(), Map.Entry.comparingByValue())
        .getKey();
  }
}
