package dev.garrison.runner.diagnostics;

import dev.garrison.runner.trainers.PhaseTimes;
import java.util.Locale;
import java.util.Optional;

/** Says once, as soon as it is clear, that the defence dominates a run's time. Not thread-safe. */
public final class SlowDefenceNotice {
  private static final double MIN_SECONDS = 10;
  private static final double MIN_SECONDS_LEFT = 60;
  private static final double MIN_SHARE = 0.75;

  /** The first step compiles code, so it counts only if it is too slow for that to be the cause. */
  private static final double MAX_WARM_UP_SECONDS = 30;

  private boolean started;
  private boolean said;
  private long steps;
  private double defenceSeconds;
  private double totalSeconds;

  /** Records a step, and returns the notice if it is due. */
  public Optional<String> after(PhaseTimes step, long stepsLeft) {
    boolean warmsUp = !started && step.aggregate() / 1e9 < MAX_WARM_UP_SECONDS;
    started = true;
    if (said || warmsUp) {
      return Optional.empty();
    }
    steps++;
    defenceSeconds += step.aggregate() / 1e9;
    totalSeconds += step.total() / 1e9;
    double perStep = defenceSeconds / steps;
    said =
        defenceSeconds >= MIN_SECONDS
            && defenceSeconds > MIN_SHARE * totalSeconds
            && perStep * (double) stepsLeft >= MIN_SECONDS_LEFT;
    return said
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "the defence takes %.0f%% of this run's time, %.3f s a step; fewer workers in a step or a cheaper rule would speed it up, and garrison benchmark times the rules",
                100 * defenceSeconds / totalSeconds,
                perStep))
        : Optional.empty();
  }
}
