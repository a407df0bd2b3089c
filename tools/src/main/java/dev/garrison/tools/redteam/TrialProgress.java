package dev.garrison.tools.redteam;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.LongSupplier;

/** Counts the completed and current runs, and estimates the remaining time. Any thread. */
final class TrialProgress {
  private final int total;
  private final int found;
  private final LongSupplier nanos;
  private final long start;
  private final Set<TrialKey> running = new LinkedHashSet<>();
  private final List<Trial> trials = new ArrayList<>();
  private long latest;

  /** The runs that were under way when the latest one ended. They count as half done. */
  private int underWay;

  /**
   * @param total number of all runs
   * @param found runs completed by an earlier command
   * @param nanos a clock
   */
  TrialProgress(int total, List<Trial> found, LongSupplier nanos) {
    this.total = total;
    this.found = found.size();
    trials.addAll(found);
    this.nanos = nanos;
    this.start = nanos.getAsLong();
  }

  public synchronized void started(TrialKey key) {
    running.add(key);
  }

  public synchronized void finished(Trial trial) {
    running.remove(trial.key());
    trials.add(trial);
    latest = nanos.getAsLong();
    underWay = running.size();
  }

  int total() {
    return total;
  }

  synchronized int done() {
    return trials.size();
  }

  /** The completed runs, in the order in which they ended. */
  synchronized ImmutableList<Trial> trials() {
    return ImmutableList.copyOf(trials);
  }

  /**
   * The current runs, by the name of the oldest and the number of others: {@code little, seed 2
   * +1}.
   */
  synchronized String running() {
    if (running.isEmpty()) {
      return "";
    }
    return running.iterator().next() + (running.size() > 1 ? " +" + (running.size() - 1) : "");
  }

  synchronized Optional<Trial> worst() {
    return trials.stream().min(Comparator.comparingDouble(Trial::last));
  }

  /**
   * Estimated seconds until the end, from the runs of this command; empty until the first one ends.
   */
  synchronized OptionalDouble secondsLeft() {
    if (trials.size() == found) {
      return OptionalDouble.empty();
    }
    double untilLatest = latest - start;
    double expected = untilLatest * (total - found) / (trials.size() - found + underWay / 2.0);
    return OptionalDouble.of(Math.max(0, expected - (nanos.getAsLong() - start)) / 1e9);
  }
}
