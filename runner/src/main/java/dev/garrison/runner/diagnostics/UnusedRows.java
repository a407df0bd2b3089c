package dev.garrison.runner.diagnostics;

import com.google.common.base.Joiner;
import dev.garrison.cluster.Assignment;
import dev.garrison.core.text.Phrases;
import dev.garrison.runner.config.ClusterConfig;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.outcome.Members;
import dev.garrison.runner.records.WorkerTotals;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Counts the training examples that a cluster's absent workers kept from the model. */
public final class UnusedRows {
  private static final int MOST_NAMED = 10;

  /** A larger share of unused rows gets a warning. */
  private static final double LARGE = 0.1;

  private UnusedRows() {}

  /**
   * The share of the rows that went unused. Those that were often left out count by the share of
   * the steps that their most reliable worker missed. Takes the arguments of {@link #of}.
   */
  public static double share(
      Collection<Assignment> assignments,
      List<WorkerTotals> workers,
      ToIntFunction<int[]> count,
      boolean synchronous) {
    ToDoubleFunction<Assignment> missed =
        one -> missed(workers.get(one.worker() % workers.size()), synchronous);
    BitSet counted = new BitSet();
    double unused = 0;
    for (Assignment one :
        assignments.stream().sorted(Comparator.comparingDouble(missed)).toList()) {
      BitSet rows = new BitSet();
      IntStream.of(one.shard()).forEach(rows::set);
      rows.andNot(counted);
      unused += missed.applyAsDouble(one) * count.applyAsInt(rows.stream().toArray());
      counted.or(rows);
    }
    return unused == 0 ? 0 : unused / count.applyAsInt(counted.stream().toArray());
  }

  /** The share of the steps that a worker missed, or 0 if it was absent only now and then. */
  private static double missed(WorkerTotals worker, boolean synchronous) {
    long steps = worker.onTime() + worker.missing();
    return (synchronous || worker.onTime() == 0) && 10 * worker.missing() > steps
        ? (double) worker.missing() / steps
        : 0;
  }

  public static Optional<String> warning(double share) {
    return share > LARGE
        ? Optional.of(
            percent(share)
                + " of the training rows went unused; bring the absent workers back, or give slow ones a longer --step-timeout")
        : Optional.empty();
  }

  /** Judges a share by the user's limit. Without a limit, a run must not have lost a member. */
  public static Optional<Degradation> judge(
      RunConfig config, double share, Optional<Members> members) {
    if (config.cluster().flatMap(ClusterConfig::maxUnusedShare).isPresent()) {
      return beyondLimit(config, share);
    }
    return members
        .map(Members::lost)
        .filter(lost -> !lost.isEmpty())
        .map(lost ->
            new Degradation(
                Degradation.Kind.UNUSED_ROWS, describeLoss(lost, config.sites().isPresent())));
  }

  private static String describeLoss(List<String> lost, boolean areSites) {
    return "%s%s %s missed most steps, so the model has learnt little from %s rows; %s"
        .formatted(
            areSites ? "site" : "worker",
            lost.size() == 1 ? "" : "s",
            Phrases.firstFew(lost, MOST_NAMED, name -> name),
            lost.size() == 1 ? "its" : "their",
            areSites
                ? "raise --step-timeout for a slow site, bring an absent one back or revoke it, and train again"
                : "raise --step-timeout for a slow node or bring an absent one back, and train again, or accept the loss with "
                    + HostFlags.MAX_UNUSED_SHARE);
  }

  private static Optional<Degradation> beyondLimit(RunConfig config, double share) {
    return config
        .cluster()
        .flatMap(ClusterConfig::maxUnusedShare)
        .filter(limit -> share > limit)
        .map(limit ->
            new Degradation(
                Degradation.Kind.UNUSED_ROWS,
                "%s of the training rows went unused, and %s is %s; train again with the absent workers, or raise the limit"
                    .formatted(percent(share), HostFlags.MAX_UNUSED_SHARE, limit)));
  }

  private static String percent(double share) {
    return String.format(Locale.ROOT, "%.1f%%", 100 * share);
  }

  /**
   * Describes the rows that were never used, and those that were often left out.
   *
   * @param count the number of rows in some of the assignments' entries
   * @param synchronous whether a worker that is there proposes at every step
   */
  public static List<String> of(
      Collection<Assignment> assignments,
      List<WorkerTotals> workers,
      ToIntFunction<int[]> count,
      boolean synchronous) {
    return Stream.of(
            describe(
                assignments,
                workers,
                count,
                one -> missed(one, synchronous) == 1,
                "%s went unused, because %s missed every step"),
            describe(
                assignments,
                workers,
                count,
                one -> one.onTime() > 0 && missed(one, synchronous) > 0,
                "%s were used less than planned, because %s missed over a tenth of the steps"))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> describe(
      Collection<Assignment> assignments,
      List<WorkerTotals> workers,
      ToIntFunction<int[]> count,
      Predicate<WorkerTotals> isAbsent,
      String sentence) {
    List<Integer> absent = workers.stream().filter(isAbsent).map(WorkerTotals::worker).toList();
    if (absent.isEmpty()) {
      return Optional.empty();
    }
    BitSet lost = new BitSet();
    BitSet used = new BitSet();
    for (Assignment one : assignments) {
      // A worker that computes several batches has an assignment for each
      BitSet rows = absent.contains(one.worker() % workers.size()) ? lost : used;
      IntStream.of(one.shard()).forEach(rows::set);
    }
    lost.andNot(used);
    int unused = count.applyAsInt(lost.stream().toArray());
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            sentence.formatted(
                "%d of the %d training rows"
                    .formatted(unused, unused + count.applyAsInt(used.stream().toArray())),
                absent.size() > MOST_NAMED
                    ? absent.size() + " workers"
                    : (absent.size() == 1 ? "worker " : "workers ")
                        + Joiner.on(", ").join(absent)));
  }
}
