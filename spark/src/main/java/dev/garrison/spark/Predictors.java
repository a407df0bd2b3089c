package dev.garrison.spark;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/**
 * An executor's idle {@link Predictor}s. Starting one takes longer than most partitions do, so the
 * next task takes it over. There are never more of them than tasks ran at once. Any thread.
 */
final class Predictors {
  private static final int IDLE_SECONDS = 30;

  /** Each with a mark of its latest return. */
  private static final Map<Predictor, Object> IDLE = new LinkedHashMap<>();

  private Predictors() {}

  static Predictor take(Installation programs, FittedRun run) throws IOException {
    synchronized (IDLE) {
      for (Predictor idle : IDLE.keySet()) {
        if (idle.isReadyFor(run)) {
          IDLE.remove(idle);
          return idle;
        }
      }
    }
    end(1, (idle, mark) -> true);
    return new Predictor(programs, run);
  }

  /** Keeps one that has answered a whole table. */
  static void giveBack(Predictor predictor) {
    Object returned = new Object();
    synchronized (IDLE) {
      IDLE.put(predictor, returned);
    }
    CompletableFuture.delayedExecutor(IDLE_SECONDS, TimeUnit.SECONDS)
        .execute(() -> end(1, (idle, mark) -> mark == returned));
  }

  static void endAll() {
    end(Integer.MAX_VALUE, (idle, mark) -> true);
  }

  private static void end(int most, BiPredicate<Predictor, Object> which) {
    List<Predictor> chosen;
    synchronized (IDLE) {
      chosen =
          IDLE.keySet().stream()
              .filter(idle -> which.test(idle, IDLE.get(idle)))
              .limit(most)
              .toList();
      chosen.forEach(IDLE::remove);
    }
    chosen.forEach(Predictors::end);
  }

  /** Ends one that is not idle. Its answers, if any, were good, so this fails no task. */
  static void end(Predictor predictor) {
    try {
      predictor.close();
    } catch (IOException e) {
      System.err.println("warn: a model's files stay until the executor ends: " + e);
    }
  }
}
