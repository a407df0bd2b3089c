package dev.garrison.results.suspects;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.math.Quantiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Judges how often a worker was excluded, missing or proven wrong. */
final class CountEvidence {
  /** A sound worker on a busy machine misses a smaller share of its steps. */
  private static final double MISSED_SHARE = 0.1;

  private static final double DEVIATIONS = 4;
  private static final int LEAST_EXCLUSIONS = 5;

  private final Multiset<Integer> provenWrong = HashMultiset.create();

  /** The median worker's share of excluded proposals. Rules like Krum exclude most honest ones. */
  private final double usual;

  CountEvidence(List<WorkerRow> workers, Path disagreements) throws IOException {
    double[] shares =
        workers.stream()
            .filter(worker -> worker.count("on_time") > 0)
            .mapToDouble(worker -> (double) worker.count("excluded") / worker.count("on_time"))
            .toArray();
    usual = shares.length == 0 ? 0 : Quantiles.median().compute(shares);
    if (Files.exists(disagreements)) {
      try (Stream<String> lines = Files.lines(disagreements)) {
        lines
            .map(Splitter.on(',')::splitToList)
            .filter(cells -> cells.size() > 3 && cells.get(3).matches("outvoted|proven"))
            .forEach(cells -> provenWrong.add(Integer.valueOf(cells.get(1))));
      }
    }
  }

  /** The evidence against a worker; empty if there is none. */
  List<Finding> about(WorkerRow worker) {
    List<Finding> found = new ArrayList<>();
    long sent = worker.count("on_time");
    long missing = worker.count("missing");
    if (isOftenExcluded(worker.count("excluded"), sent)) {
      found.add(
          new Finding(
              Concern.UNUSUAL,
              "excluded at %s of %s steps (median worker: %s%%)"
                  .formatted(worker.count("excluded"), sent, Math.round(100 * usual))));
    }
    if (missing > MISSED_SHARE * (sent + missing)) {
      found.add(
          new Finding(
              Concern.ABSENT, "missing at %s of %s steps".formatted(missing, sent + missing)));
    }
    if (worker.count("malformed") > 0) {
      found.add(
          new Finding(
              Concern.DEFECTIVE, "sent malformed messages " + times(worker.count("malformed"))));
    }
    if (provenWrong.contains(worker.id())) {
      found.add(
          new Finding(
              Concern.DEFECTIVE,
              "contradicted on a shared batch " + times(provenWrong.count(worker.id()))));
    }
    if (worker.count("strikes") > 0) {
      found.add(
          new Finding(
              Concern.UNUSUAL,
              "fell below the reputation threshold " + times(worker.count("strikes"))));
    }
    return found;
  }

  /** Accepted at most half as often as the median worker, which chance does not explain. */
  private boolean isOftenExcluded(long excluded, long sent) {
    double excess = excluded - usual * sent;
    return excess >= LEAST_EXCLUSIONS
        && excess >= (1 - usual) * sent / 2
        && excess >= DEVIATIONS * Math.sqrt(sent * usual * (1 - usual));
  }

  private static String times(long count) {
    return count == 1 ? "once" : count + " times";
  }
}
