package dev.garrison.runner.process;

import java.util.function.Supplier;
import org.apache.logging.log4j.ThreadContext;

/** Keeps the remarks on data out of the log, where they would be repeated. */
public final class Quietly {
  /** While a thread has this key, garrison-log4j2.xml drops its messages. */
  private static final String QUIET = "garrison.quiet";

  private Quietly() {}

  /** Affects only the calling thread. */
  public static <T> T get(Supplier<T> reading) {
    if (ThreadContext.containsKey(QUIET)) {
      return reading.get();
    }
    ThreadContext.put(QUIET, "true");
    try {
      return reading.get();
    } finally {
      ThreadContext.remove(QUIET);
    }
  }
}
