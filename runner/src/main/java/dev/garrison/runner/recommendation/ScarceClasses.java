package dev.garrison.runner.recommendation;

import dev.garrison.data.sources.SourceAudit;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.sites.ClassCounts;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the classes that at most 2f workers hold. If f of those lie, the rest are too few for a
 * rule that clamps or drops f rows, which then erases the class.
 *
 * <p>Only examples that the server deals out itself count. The labels of sites, shards and sources
 * are claims, by which f liars could invent a scarce class or hide one.
 */
final class ScarceClasses {
  /**
   * Divided by the number of classes, the examples with which a worker holds a class. Soft
   * balancing then draws the class at least half as often as the worker's commonest.
   */
  private static final double ENOUGH_EXAMPLES = 64;

  /** A worker also holds a small class if it has this part of an even share. */
  private static final double ENOUGH_OF_EVEN_SHARE = 0.25;

  private ScarceClasses() {}

  /** Returns whether a run is known to have such a class. */
  static boolean existIn(Choices run) {
    if (!run.mayMeasure() || ClassChoice.dealsEvenly(run) || !run.mayReadData()) {
      return false;
    }
    Dataset data = run.experiment().train();
    if (run.isRegression() || data.shape().targets() != 1 || SourceAudit.appliesTo(data)) {
      return false;
    }
    List<int[]> counts =
        run.shares(data).orElse(List.of()).stream()
            .map(share -> new ClassCounts(data, IntStream.of(share)).toArray())
            .toList();
    return !counts.isEmpty() && existAmong(counts, run.config.population().declared());
  }

  /** The same, given each worker's examples of each class. */
  static boolean existAmong(List<int[]> counts, int f) {
    int classes = counts.getFirst().length;
    for (int k = 0; k < classes; k++) {
      int label = k;
      double evenShare = counts.stream().mapToInt(own -> own[label]).average().orElseThrow();
      double enough = Math.min(ENOUGH_EXAMPLES / classes, ENOUGH_OF_EVEN_SHARE * evenShare);
      long holders = counts.stream().filter(own -> own[label] >= enough).count();
      // A class with fewer examples than workers is too small to be worth a weaker defence
      if (evenShare >= 1 && holders <= 2L * f) {
        return true;
      }
    }
    return false;
  }
}
