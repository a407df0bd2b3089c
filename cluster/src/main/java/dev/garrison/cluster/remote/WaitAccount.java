package dev.garrison.cluster.remote;

import com.google.common.collect.EvictingQueue;
import dev.garrison.cluster.WaitTimes;
import dev.garrison.cluster.remote.ResponseTimer.Split;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Sums up how much of the server's waiting went to computing and to moving. It uses medians over
 * the nodes, so a minority that lies or lags shows only as stragglers. Not thread-safe.
 */
final class WaitAccount {
  private static final int REMEMBERED_STEPS = 8;

  private final Map<Integer, Queue<Long>> recentMoving = new HashMap<>();
  private WaitTimes sum = WaitTimes.NONE;

  /**
   * Adds a synchronous step. All times are in nanoseconds.
   *
   * <p>On a full link, TCP makes other nodes late in each step. So moving can take as long as the
   * median node's slowest recent transfer, and only what exceeds that is blamed on stragglers.
   *
   * @param span from the first request to the last
   * @param answers by node
   */
  void addStep(long waited, long span, Map<Integer, Split> answers) {
    answers.forEach((node, split) ->
        recentMoving
            .computeIfAbsent(node, absent -> EvictingQueue.create(REMEMBERED_STEPS))
            .add(split.moving()));
    long slowTransfer =
        StepTiming.median(
            answers.keySet().stream().mapToLong(node -> Collections.max(recentMoving.get(node))));
    long computing = Math.min(waited, medianComputing(answers.values()));
    long moving = Math.min(waited - computing, span + slowTransfer);
    sum = sum.plus(new WaitTimes(computing, moving, waited - computing - moving));
  }

  /**
   * Adds an asynchronous step. Its proposals were under way before it began, so its wait is split
   * in the proportion of their own times.
   */
  void addAsynchronousStep(long waited, Collection<Split> answers) {
    long computing = medianComputing(answers);
    long moving = StepTiming.median(answers.stream().mapToLong(Split::moving));
    double computingShare = (double) computing / Math.max(1, computing + moving);
    long computingWait = (long) (waited * computingShare);
    sum = sum.plus(new WaitTimes(computingWait, waited - computingWait, 0));
  }

  private static long medianComputing(Collection<Split> answers) {
    return StepTiming.median(answers.stream().mapToLong(Split::computing));
  }

  WaitTimes sum() {
    return sum;
  }
}
