package dev.garrison.runner.config;

import com.google.common.collect.ImmutableSet;
import java.util.Optional;

/**
 * Says which workers take part in each step. It depends on the configuration and the step alone, so
 * a resumed run has the same workers as one that never stopped.
 */
public interface Participation {
  /** The participation that a run's configuration describes. One thread. */
  static Participation of(RunConfig config) {
    int workers = config.population().workers();
    // An asynchronous server asks all, and it depends on their answers who is first
    int asked = config.arrivals().isEmpty() ? config.rounds().participants() : workers;
    return PlacedAttackers.around(
        new DrawnWorkers(workers, asked, config.numerics().seed()), config);
  }

  /** Number n of all workers. */
  int workers();

  /** Steps after which a worker has taken part in a number of them on average, rounded up. */
  long steps(long takenPart);

  /** Ids of the workers that take part; empty for all. */
  Optional<ImmutableSet<Integer>> at(long step);
}
