package dev.garrison.tools.redteam;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import java.time.Duration;

/** Times the first steps of a run, and then stops it. */
final class StepTimer implements RunObserver, ProgressView {
  private static final int STEPS = 15;
  private static final Duration LONGEST = Duration.ofMillis(500);

  private final StopSignal enough = new StopSignal();
  private long first;
  private long latest;
  private double shortest = Double.POSITIVE_INFINITY;

  private StepTimer() {}

  /** The seconds of the shortest step; infinite if the run has no two steps. */
  static double secondsPerStep(PluginRegistry registry, RunConfig config, StopSignal stop) {
    StepTimer timer = new StepTimer();
    stop.whenAsked(timer.enough::ask);
    try (Training training = Training.observed(registry, config, timer.enough, timer)) {
      training.run();
    } catch (DivergedException e) {
      // The real run reports that
      return timer.shortest;
    }
    return timer.shortest;
  }

  @Override
  public ProgressView progress(long before, long last) {
    return this;
  }

  @Override
  public void step(long step, double loss) {
    long now = System.nanoTime();
    if (step == 1) {
      first = now;
    } else {
      shortest = Math.min(shortest, (now - latest) / 1e9);
    }
    latest = now;
    if (step >= STEPS || now - first > LONGEST.toNanos()) {
      enough.ask();
    }
  }

  @Override
  public void evaluation(long step, String text) {}

  @Override
  public void close() {}
}
