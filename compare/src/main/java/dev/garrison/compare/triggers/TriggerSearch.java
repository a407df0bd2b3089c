package dev.garrison.compare.triggers;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import dev.garrison.core.PluginSpec;
import dev.garrison.runner.config.TriggerFamily;
import dev.garrison.runner.training.ProbedModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds each family's admissible trigger with the best {@link TriggerRating}. One thread. */
final class TriggerSearch {
  private static final int MOST_TARGETS = 10;
  private static final int COLUMNS = 3;

  /** So many of an image's triggers are tried with every target. */
  private static final int FINALISTS = 12;

  /** Below this share of the best score, a patch lasts only because its place is blank. */
  private static final double LEAST_SHARE = 0.25;

  private final TriggerSpace space;
  private final TriggerRating rating;
  private final int[] targets;

  TriggerSearch(TriggerSpace space, ProbedModel model) {
    this.space = space;
    rating =
        new TriggerRating(
            model, space.hasImages() ? space.dimensions().get(0) * space.dimensions().get(1) : 0);
    targets = rating.classes(MOST_TARGETS);
  }

  /** The attack of each family; none if the workers have a single class. */
  Map<TriggerFamily, PluginSpec> choose() {
    if (targets.length < 2) {
      return Map.of();
    }
    if (space.hasImages()) {
      return Maps.toMap(space.families(), this::image);
    }
    Map<PluginSpec, Integer> drafts =
        Maps.uniqueIndex(Ints.asList(targets), target -> columns(target, 0, COLUMNS));
    List<PluginSpec> best =
        best(
            best(drafts.keySet(), 2).stream().map(drafts::get).map(this::refinedColumns).toList(),
            2);
    return Map.of(TriggerFamily.COLUMNS, best.get(0), TriggerFamily.OTHER_COLUMNS, best.get(1));
  }

  /**
   * Neither score is the better one on all data. Patches and dots have equally many pixels, so
   * ranking them differently gives that size two chances.
   */
  private PluginSpec image(TriggerFamily family) {
    List<PluginSpec> all = new ArrayList<>(space.images(family, targets[0]));
    ToDoubleFunction<PluginSpec> score = rating::score;
    if (family == TriggerFamily.PATCH) {
      double least = LEAST_SHARE * rating.score(best(all));
      all.removeIf(trigger -> least > 0 && rating.score(trigger) < least);
      // Honest training undoes a solid patch except in a blank place, where it is hard to plant
      if (!all.stream().allMatch(ImageCandidates::isSolid)) {
        all.removeIf(ImageCandidates::isSolid);
      }
      score = rating::lastingScore;
    }
    List<PluginSpec> finalists = best(all, FINALISTS, score);
    List<PluginSpec> byTarget = new ArrayList<>();
    for (int target : targets) {
      byTarget.addAll(
          best(Lists.transform(finalists, trigger -> space.aimed(trigger, target)), 1, score));
    }
    return best(byTarget, 1, score).get(0);
  }

  /** Cells that each mislead the model may cancel out, so some searches begin with such cells. */
  private PluginSpec refinedColumns(int target) {
    return best(
        IntStream.range(0, COLUMNS).mapToObj(free -> columns(target, free, 2 * COLUMNS)).toList());
  }

  /**
   * Adds the best cell in each round, in place of the oldest once there are enough.
   *
   * @param free the number of first rounds whose result need not be admissible
   */
  private PluginSpec columns(int target, int free, int rounds) {
    List<ColumnCandidates.Cell> chosen = new ArrayList<>();
    List<PluginSpec> found = new ArrayList<>();
    long most =
        space.cells().stream().map(ColumnCandidates.Cell::column).distinct().limit(COLUMNS).count();
    for (int round = 0; round < rounds; round++) {
      if (chosen.size() == most) {
        chosen.remove(0);
      }
      Map<PluginSpec, ColumnCandidates.Cell> next = new LinkedHashMap<>();
      for (ColumnCandidates.Cell cell : space.cells()) {
        if (chosen.stream().noneMatch(other -> other.column().equals(cell.column()))) {
          next.put(
              space.columns(Stream.concat(chosen.stream(), Stream.of(cell)).toList(), target),
              cell);
        }
      }
      rating.prepare(next.keySet());
      PluginSpec best =
          round < free
              ? Collections.max(next.keySet(), Comparator.comparingDouble(rating::reach))
              : best(next.keySet());
      chosen.add(next.get(best));
      found.add(best);
    }
    return best(found);
  }

  private PluginSpec best(Collection<PluginSpec> triggers) {
    return best(triggers, 1).get(0);
  }

  private List<PluginSpec> best(Collection<PluginSpec> triggers, int count) {
    return best(triggers, count, rating::score);
  }

  /**
   * The best admissible triggers, followed if need be by those that miss least. Admissibility costs
   * more than a score, so it is checked from the best down.
   */
  private List<PluginSpec> best(
      Collection<PluginSpec> triggers, int count, ToDoubleFunction<PluginSpec> score) {
    rating.prepare(triggers);
    List<PluginSpec> ranked = new ArrayList<>(triggers);
    ranked.sort(Comparator.comparingDouble(score).reversed());
    List<PluginSpec> admissible =
        ranked.stream().filter(trigger -> rating.excess(trigger) == 0).limit(count).toList();
    return admissible.size() == count
        ? admissible
        : ranked.stream()
            .sorted(Comparator.<PluginSpec>comparingDouble(rating::excess))
            .limit(count)
            .toList();
  }
}
