package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableList;
import dev.garrison.compare.assessment.Criterion;
import java.util.List;

/** Trials for tests of what becomes of them. */
final class Trials {
  private Trials() {}

  static Trial of(String attack, long seed, double last) {
    return new Trial(new TrialKey(attack, seed), last, last, false, 0, 1);
  }

  static Trial diverged(String attack, long seed) {
    return new Trial(new TrialKey(attack, seed), 0, 0, true, 0, 0.5);
  }

  /** Findings by accuracy. */
  static Findings findings(
      ImmutableList<Row> rows,
      ImmutableList<Long> seeds,
      int planned,
      double require,
      Targets targets) {
    return new Findings(
        rows,
        seeds,
        planned,
        require,
        targets,
        ScoresFile.empty(Criterion.ACCURACY, Criterion.ACCURACY, List.of()),
        List.of());
  }
}
