package dev.garrison.compare.redteam;

import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import java.time.Duration;
import java.util.function.DoublePredicate;

/** Times the first steps of a run, until one is fast enough, and then stops it. */
final class StepTimer implements RunObserver, ProgressView {
  /** Steps are many times slower until Java has compiled the rule. */
  private static final Duration WARMING = Duration.ofSeconds(2);

  private final StopSignal enough = new StopSignal();
  private final DoublePredicate fast;
  private long first;
  private long latest;
  private volatile boolean found;

  private StepTimer(DoublePredicate fast) {
    this.fast = fast;
  }

  /**
   * Whether the run soon has a fast step.
   *
   * @param fast gets a step's seconds
   */
  static boolean hasStep(
      DoublePredicate fast, PluginRegistry registry, RunConfig config, StopSignal stop) {
    StepTimer timer = new StepTimer(fast);
    stop.whenAsked(timer.enough::ask);
    try (Training training = Training.observed(registry, config, timer.enough, timer)) {
      training.run();
      return timer.found;
    } catch (DivergedException e) {
      // The real run reports that
      return timer.found;
    }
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
    } else if (fast.test((now - latest) / 1e9)) {
      found = true;
    }
    latest = now;
    if (found || now - first > WARMING.toNanos()) {
      enough.ask();
    }
  }

  @Override
  public void evaluation(long step, String text) {}

  @Override
  public void close() {}
}
