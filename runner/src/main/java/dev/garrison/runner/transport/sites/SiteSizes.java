package dev.garrison.runner.transport.sites;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Notes that small sites outvote those that have most of the examples. */
final class SiteSizes {
  /** The largest site must have this many times the examples of the median one. */
  private static final int MIN_RATIO = 4;

  private SiteSizes() {}

  /** Returns how many sites the run's defence may overrule. */
  static int overruled(PluginRegistry registry, RunConfig config) {
    return RunRules.properties(registry, config).keepsOutliers()
        ? 0
        : config.population().declared();
  }

  /**
   * Adds the note if f sites have over half of the examples. A false claim changes only the note.
   *
   * @param claims each site's number of examples; 0 if it does not say
   */
  static void note(LongStream claims, int f, RunNotes notes) {
    double[] sizes = claims.filter(size -> size > 0).sorted().asDoubleStream().toArray();
    int n = sizes.length;
    if (n <= 2 * f || sizes[n - 1] < MIN_RATIO * sizes[n / 2]) {
      return;
    }
    double share = Arrays.stream(sizes, n - f, n).sum() / Arrays.stream(sizes).sum();
    if (share > 0.5) {
      notes.put(
          "sizes",
          "%s %s%% of the examples, but the defence lets the small sites outvote any %s, so a large site may do better alone; it can compare with garrison site report, and choose with --personal"
              .formatted(
                  f == 1 ? "one site claims" : f + " sites claim",
                  Math.round(100 * share),
                  f == 1 ? "one" : f));
    }
  }
}
