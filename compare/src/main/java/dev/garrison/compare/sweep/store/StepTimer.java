package dev.garrison.compare.sweep.store;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.ObservedRun;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import java.time.Duration;
import java.util.function.DoublePredicate;

/** Times the first steps of a run, at least two, and then stops it. Used once. */
public final class StepTimer implements RunObserver, ProgressView {
  private final StopSignal enough = new StopSignal();
  private final Duration warming;
  private final DoublePredicate fast;
  private long steps;
  private long first;
  private long latest;
  private long shortest;
  private long epoch = 1;
  private volatile long evaluation;
  private volatile boolean found;

  /**
   * Prepares a measurement.
   *
   * @param warming how long it goes on, since steps are many times slower until Java has compiled
   *     the rule
   * @param fast gets a step's seconds, and ends the measurement early
   */
  public StepTimer(Duration warming, DoublePredicate fast, StopSignal stop) {
    this.warming = warming;
    this.fast = fast;
    stop.whenAsked(enough::ask);
  }

  /** Measures, and returns whether a step was fast. */
  public boolean run(PluginRegistry registry, RunConfig config) {
    try (Training training = Training.observed(registry, config, enough, this)) {
      training.run();
      return found;
    } catch (DivergedException e) {
      // The real run reports that
      return found;
    }
  }

  /** The length of the whole run. */
  long steps() {
    return steps;
  }

  /** Estimates the seconds of the whole real run, given the nanoseconds that {@link #run} took. */
  double seconds(RunConfig real, long measured) {
    long delta = real.inSteps(() -> epoch).evaluation().delta();
    double evaluations = delta > 0 ? (double) steps / delta * evaluation : 0;
    return (measured - (latest - first) + (double) steps * shortest + evaluations) / 1e9;
  }

  @Override
  public void begin(ObservedRun run) {
    epoch = run.stepsPerEpoch();
  }

  @Override
  public ProgressView progress(long before, long last) {
    steps = last;
    return this;
  }

  @Override
  public void step(long step, double loss) {
    long now = System.nanoTime();
    if (step == 1) {
      first = now;
    } else {
      shortest = step == 2 ? now - latest : Math.min(shortest, now - latest);
      found = fast.test(shortest / 1e9);
    }
    latest = now;
    if (found || now - first > warming.toNanos()) {
      enough.ask();
    }
  }

  @Override
  public void evaluation(long step, String text) {
    evaluation = System.nanoTime() - latest;
  }

  @Override
  public void close() {}
}
