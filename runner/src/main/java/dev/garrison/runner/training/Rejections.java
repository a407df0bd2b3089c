package dev.garrison.runner.training;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Proposals;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.records.RecordedStep;
import java.util.Map;
import java.util.TreeMap;

/** Counts the liars' and the honest workers' rows that the defence leaves out. Not thread-safe. */
final class Rejections {
  private final Share liars = new Share();
  private final Share honest = new Share();

  private static final class Share {
    long rejected;
    long rows;
  }

  /**
   * Adds a step that made an update.
   *
   * @param isAttacked false while the attack pauses, when the liars' rows count as neither kind
   */
  void add(RecordedStep step, boolean isAttacked) {
    Proposals rows = step.proposals();
    int[] excluded = rows.excludedWorkers();
    for (int i = 0; i < rows.count(); i++) {
      boolean isHonest = step.honest().contains(rows.worker(i));
      if (isHonest || isAttacked) {
        Share share = isHonest ? honest : liars;
        share.rows++;
        share.rejected += Ints.contains(excluded, rows.worker(i)) ? 1 : 0;
      }
    }
  }

  /** Returns the two shares by their keys. A kind of worker that sent no row has none. */
  Map<String, Double> shares() {
    Map<String, Double> shares = new TreeMap<>();
    Map.of(EvaluationLine.REJECTED_LIARS, liars, EvaluationLine.REJECTED_HONEST, honest)
        .forEach((key, share) -> {
          if (share.rows > 0) {
            shares.put(key, (double) share.rejected / share.rows);
          }
        });
    return shares;
  }
}
