package dev.garrison.runner.defence;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;

/** Tells coordinate-wise means, which work on sparse rows, from medians and their like. */
final class LoneValue {
  /** So many that a rule which trims a small share trims at least one row. */
  private static final Cohort COHORT = new Cohort(1001, 100);

  private LoneValue() {}

  /** Whether a new instance of a rule keeps a value that only one worker sends. */
  static boolean survives(PluginRegistry registry, PluginSpec rule) {
    float[][] rows = new float[COHORT.n()][3];
    rows[0][0] = 1e-3f;
    rows[1][1] = -1e-3f;
    float[] out = new float[3];
    try {
      RuleContext.of(registry, COHORT, new Seed(0)).rule(rule).aggregate(Proposals.of(rows), out);
    } catch (RuntimeException e) {
      // A rule that works only within its run cannot be tried, so its declaration decides
      return false;
    }
    float halfTheMean = rows[0][0] / COHORT.n() / 2;
    return out[0] > halfTheMean && out[1] < -halfTheMean && out[2] == 0;
  }
}
