package dev.garrison.runner.training;

import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.transport.sites.SiteTransport;

/**
 * Where this command begins in a run, and where it ends.
 *
 * @param config with its lengths in steps
 * @param restored whether the run has a checkpoint to resume from
 */
record RunSpan(
    RunConfig config,
    TrainerParts parts,
    ModelSelection selection,
    long firstStep,
    boolean restored) {

  /** Whether the run had all its steps before this command. */
  boolean isDone() {
    return config.onlyDelivers() || hasReachedItsEnd();
  }

  boolean hasReachedItsEnd() {
    long total = config.resuming().untilStep();
    return (total > 0 && firstStep >= total) || endsEarlyAt(firstStep);
  }

  /** Whether the run is complete at a step, whatever its last step was to be. */
  boolean endsEarlyAt(long step) {
    return selection.stopsAt(step)
        || (parts.transport() instanceof SiteTransport sites && sites.isSpent());
  }

  /** Not positive if the run has no end. */
  long lastStep() {
    long more = config.from(firstStep).maxSteps();
    return isDone() ? firstStep : more > 0 ? firstStep + more : 0;
  }
}
