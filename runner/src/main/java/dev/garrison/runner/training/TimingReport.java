package dev.garrison.runner.training;

import dev.garrison.cluster.TrafficCounts;
import dev.garrison.cluster.WaitTimes;
import dev.garrison.runner.trainers.PhaseTimes;
import dev.garrison.runner.trainers.StepReport;
import java.util.Locale;

/**
 * AggregaThor's timing report: time in TensorFlow graphs (gradients and the optimizer) and outside
 * them (attack, rule, bookkeeping), with and without the first step, which builds caches and
 * compiles. Also reports the network traffic and the time of a colluding attack, which no worker of
 * a real cluster would spend. On a cluster, the time in graphs includes the transfers. One thread.
 */
final class TimingReport {
  private long steps;
  private long skipped;
  private long inGraph;
  private long total;
  private long aggregate;
  private long attack;
  private long waiting;
  private long defenceRuns;
  private TrafficCounts traffic = TrafficCounts.NONE;
  private PhaseTimes first;
  private final ClusterTiming cluster = new ClusterTiming();

  void add(StepReport report) {
    PhaseTimes step = report.times();
    if (first == null) {
      first = step;
    }
    steps++;
    skipped += report.skipped() ? 1 : 0;
    inGraph += inGraph(step);
    total += step.total();
    aggregate += step.aggregate();
    attack += step.attack();
    waiting += step.waiting();
    defenceRuns += report.defenceRuns();
    traffic = traffic.plus(report.traffic());
  }

  /** Also splits the step's time, given the sum of the run's waits for its nodes. */
  void addClusterStep(StepReport report, WaitTimes waitsSoFar) {
    cluster.add(report.proposals(), report.times(), report.traffic(), waitsSoFar);
  }

  /**
   * Steps per second without the first step, unless it was the only one; 0 if there were no steps.
   */
  double stepsPerSecond() {
    if (steps == 0) {
      return 0;
    }
    return steps == 1 ? 1e9 / total : (steps - 1) * 1e9 / (total - first.total());
  }

  double defenceMillis() {
    return aggregate / 1e6 / steps;
  }

  /** Number of steps at which no update was applied. */
  long skipped() {
    return skipped;
  }

  /** The report, as human-readable lines. */
  String text() {
    if (steps == 0) {
      return "timing: no step was done\n";
    }
    StringBuilder text = new StringBuilder();
    line(text, "with the first step", steps, inGraph, total);
    if (steps > 1) {
      line(
          text,
          "without the first step",
          steps - 1,
          inGraph - inGraph(first),
          total - first.total());
      double share = 100.0 * (aggregate - first.aggregate()) / (total - first.total());
      text.append(String.format(Locale.ROOT, "timing: aggregation is %.1f%% of a step%n", share));
    }
    if (waiting > 0) {
      text.append(
          String.format(
              Locale.ROOT,
              "timing, waiting for neighbours: %.3f s, %.1f%% of the steps' time%n",
              waiting / 1e9,
              100.0 * waiting / total));
    }
    if (attack > 0) {
      String searched = defenceRuns == 0 ? "" : defenceRuns + " runs of the defence, ";
      text.append(
          String.format(
              Locale.ROOT,
              "timing, attack: %s%.3f s, %.1f%% of the steps' time%n",
              searched,
              attack / 1e9,
              100.0 * attack / total));
    }
    return text + traffic() + cluster.text();
  }

  private static void line(StringBuilder text, String label, long steps, long inGraph, long total) {
    text.append(
        String.format(
            Locale.ROOT,
            "timing, %s: %d steps in %.3f s (in-graph %.3f s, off-graph %.3f s), %s steps/s%n",
            label,
            steps,
            total / 1e9,
            inGraph / 1e9,
            (total - inGraph) / 1e9,
            formatRate(steps * 1e9 / total)));
  }

  private static long inGraph(PhaseTimes step) {
    return step.compute() + step.apply();
  }

  /** The time in one line, behind the traffic if there was any. */
  String brief() {
    if (steps == 0) {
      return text();
    }
    return traffic()
        + String.format(
            Locale.ROOT,
            "timing: %d steps in %.3f s; aggregation %.0f%%%s%n",
            steps,
            total / 1e9,
            100.0 * aggregate / total,
            share("attack", attack) + share("waiting for neighbours", waiting))
        + cluster.text();
  }

  private String share(String phase, long nanos) {
    return nanos == 0
        ? ""
        : String.format(Locale.ROOT, ", %s %.0f%%", phase, 100.0 * nanos / total);
  }

  private String traffic() {
    return traffic.sent() == 0
        ? ""
        : String.format(
            Locale.ROOT,
            "traffic: %.3f MB out and %.3f MB in, %.3f and %.3f MB a step%n",
            traffic.sent() / 1e6,
            traffic.received() / 1e6,
            traffic.sent() / 1e6 / steps,
            traffic.received() / 1e6 / steps);
  }

  /**
   * Formats steps per second with at least three significant digits and one decimal, and no
   * exponent.
   */
  static String formatRate(double rate) {
    int decimals = rate > 0 && rate < 10 ? 2 - (int) Math.floor(Math.log10(rate)) : 1;
    return String.format(Locale.ROOT, "%." + decimals + "f", rate);
  }
}
