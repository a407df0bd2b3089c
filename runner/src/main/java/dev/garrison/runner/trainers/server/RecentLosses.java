package dev.garrison.runner.trainers.server;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Maps;
import com.google.common.math.Stats;
import dev.garrison.cluster.WorkerResult;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

/** Keeps the finite losses that each worker claims for its latest batches. Not thread-safe. */
final class RecentLosses {
  private static final int BATCHES = 20;

  private final Map<Integer, Queue<Float>> losses = new TreeMap<>();

  void add(List<WorkerResult> answers) {
    for (WorkerResult answer : answers) {
      if (Float.isFinite(answer.loss())) {
        losses
            .computeIfAbsent(answer.worker(), _ -> EvictingQueue.create(BATCHES))
            .add(answer.loss());
      }
    }
  }

  Map<Integer, Double> means() {
    return new TreeMap<>(Maps.transformValues(losses, latest -> Stats.meanOf(latest)));
  }
}
