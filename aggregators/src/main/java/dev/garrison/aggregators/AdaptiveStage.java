package dev.garrison.aggregators;

import dev.garrison.core.internal.Internal;
import java.util.Optional;

/**
 * A stage that may give up some protection to suit a run's proposals, which the run must report.
 */
@Internal
public interface AdaptiveStage {
  /** Returns what the stage has given up so far, with the remedy. */
  Optional<String> warning();
}
