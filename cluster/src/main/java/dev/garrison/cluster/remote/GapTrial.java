package dev.garrison.cluster.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Searches for the gap between requests that makes steps shortest, by timing real steps.
 *
 * <p>Suppose that m nodes share a link on which one download takes d and one upload u. Asked at
 * once, they need up to m(d + u). With the gap (d + u) / 2, both directions stay busy. One step
 * with a gap shows whether the nodes answer sooner, and so share a link; if not, the trial ends.
 * Another with twice that gap shows how long a node needs alone, which is d + u and its computing.
 * The first candidate is half of that. The search then moves to shorter or longer gaps while they
 * are better.
 *
 * <p>A longer gap replaces a shorter one only if it improves both the step's real length and its
 * {@linkplain GapResult#majorityEnd length for the majority}. A minority of the nodes controls only
 * the first, so it can prevent a gap, but cannot bring about one from which the others do not gain.
 *
 * <p>Not thread-safe.
 */
final class GapTrial {
  /** Steps that are timed for each gap. */
  private static final int STEPS = 3;

  /** Nodes count as sharing a link if a gap cuts their response to less than this share. */
  private static final double MAX_PROBE_RESPONSE = 0.9;

  /** The share of a node's saving that the first candidate may spend on waiting. */
  private static final double MAX_FIRST_SPAN = 0.75;

  /** The ratio between neighbouring candidates. */
  private static final double FACTOR = 1.2;

  private static final int MAX_MOVES = 4;

  private enum Phase {
    BASELINE,
    PROBE,
    WIDE_PROBE,
    FIRST_CANDIDATE,
    SHORTER,
    LONGER,
    /** Asks at once again, since steps also get faster by themselves while the JVMs compile. */
    SECOND_BASELINE
  }

  private final List<StepTiming> history = new ArrayList<>();
  private final List<StepTiming> samples = new ArrayList<>();
  private Phase phase = Phase.BASELINE;
  private long gap;
  private int moves;
  private GapResult baseline;
  private GapResult best;

  /**
   * The result of a trial.
   *
   * @param chosen the steps with the chosen gap, which may be 0
   * @param baseline the steps that asked all nodes at once
   * @param lost nanoseconds that the trial lost by trying other gaps
   */
  record Choice(GapResult chosen, GapResult baseline, long lost) {}

  /** Returns the gap for the next step, in nanoseconds. */
  long gap() {
    return gap;
  }

  /** Records a step of at least two nodes, and returns the choice if the trial is over. */
  Optional<Choice> add(StepTiming step) {
    history.add(step);
    samples.add(step);
    boolean isProbe = phase == Phase.PROBE || phase == Phase.WIDE_PROBE;
    if (!isProbe && samples.size() < STEPS) {
      return Optional.empty();
    }
    return switch (phase) {
      case BASELINE -> {
        baseline = GapResult.atOnce(samples, GapResult.median(samples, StepTiming::total));
        yield next(Phase.PROBE, baseline.majorityEnd() / (2L * step.nodes()));
      }
      case PROBE -> {
        boolean sharesLink = step.medianResponse() < MAX_PROBE_RESPONSE * baseline.response();
        yield sharesLink ? next(Phase.WIDE_PROBE, 2 * gap) : choose(baseline);
      }
      case WIDE_PROBE -> {
        long firstGap = firstGap(step);
        yield firstGap > 0 ? next(Phase.FIRST_CANDIDATE, firstGap) : choose(baseline);
      }
      case FIRST_CANDIDATE -> {
        best = GapResult.staggered(samples);
        yield move(Phase.SHORTER);
      }
      case SHORTER, LONGER -> compareWithBest(GapResult.staggered(samples));
      case SECOND_BASELINE -> {
        long total = Math.min(baseline.total(), GapResult.median(samples, StepTiming::total));
        List<StepTiming> atOnce = history.stream().filter(timed -> timed.gap() == 0).toList();
        baseline = GapResult.atOnce(atOnce, total);
        yield choose(best.beats(baseline) ? best : baseline);
      }
    };
  }

  /** Computing and latency are part of a response too, so the saving limits the estimate. */
  private long firstGap(StepTiming wideProbe) {
    long alone = wideProbe.medianResponse();
    long saving = baseline.majorityEnd() - alone;
    return Math.min(alone / 2, (long) (MAX_FIRST_SPAN * saving / (wideProbe.nodes() - 1)));
  }

  private Optional<Choice> compareWithBest(GapResult measured) {
    boolean majorityAgrees = phase == Phase.SHORTER || measured.majorityEnd() < best.majorityEnd();
    if (measured.total() < best.total() && majorityAgrees) {
      best = measured;
      moves++;
      return moves < MAX_MOVES ? move(phase) : confirm();
    }
    boolean canTurn = phase == Phase.SHORTER && moves == 0;
    return canTurn ? move(Phase.LONGER) : confirm();
  }

  private Optional<Choice> confirm() {
    return best.beats(baseline) ? next(Phase.SECOND_BASELINE, 0) : choose(baseline);
  }

  private Optional<Choice> move(Phase direction) {
    double factor = direction == Phase.LONGER ? FACTOR : 1 / FACTOR;
    return next(direction, Math.round(best.gap() * factor));
  }

  private Optional<Choice> next(Phase nextPhase, long nextGap) {
    phase = nextPhase;
    gap = nextGap;
    samples.clear();
    return Optional.empty();
  }

  private Optional<Choice> choose(GapResult chosen) {
    long lost =
        history.stream()
            .filter(step -> step.gap() != chosen.gap())
            .mapToLong(step -> step.total() - chosen.total())
            .sum();
    return Optional.of(new Choice(chosen, baseline, lost));
  }
}
