package dev.garrison.experiments.tuning;

import com.google.common.collect.ImmutableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The computations of one model that failed their check, and so use {@link PlainKernels}. Any
 * thread.
 */
public final class Fallbacks {
  private static final Logger LOG = LogManager.getLogger();
  private final Set<String> failed = new ConcurrentSkipListSet<>();
  private volatile boolean unchecked;

  /** Begins with none. */
  public Fallbacks() {}

  /**
   * Notes a failure, and warns of it once.
   *
   * @param computation like {@code gradients of 32 examples}; run folders store it
   */
  public void add(String computation, String reason) {
    if (failed.add(computation)) {
      LOG.warn(
          "{}: {}; falling back to the graph as written, without oneDNN, which is slower",
          computation,
          reason);
    }
  }

  /** Warns that a computation cannot be checked. */
  public void warnUnchecked(String warning) {
    unchecked = true;
    LOG.warn(warning);
  }

  /** Whether any computation has failed or could not be checked. */
  public boolean hasWarned() {
    return unchecked || !failed.isEmpty();
  }

  /** Whether a computation has failed. */
  public boolean has(String computation) {
    return failed.contains(computation);
  }

  /** All that have failed, sorted. */
  public ImmutableSet<String> all() {
    return ImmutableSet.copyOf(failed);
  }
}
