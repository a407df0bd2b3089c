package dev.garrison.cluster.update;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Hides how long a private gradient took, which can depend on the sampled rows. Any thread. */
final class AnswerTime {
  private static final Logger LOG = LogManager.getLogger();

  private final long nanos;
  private final AtomicBoolean warned = new AtomicBoolean();

  /** Takes zero for no fixed time. */
  AnswerTime(Duration time) {
    nanos = time.toNanos();
  }

  /** Waits until a multiple of the time has passed since a value of {@link System#nanoTime}. */
  void await(long start) {
    if (nanos == 0) {
      return;
    }
    long took = System.nanoTime() - start;
    if (took > nanos && !warned.getAndSet(true)) {
      LOG.warn(
          "a gradient or the final scoring took {} ms, which is over --answer-time, and the server can see that; raise it",
          TimeUnit.NANOSECONDS.toMillis(took));
    }
    // A server that hangs up must not cut this short
    Uninterruptibles.sleepUninterruptibly(
        Duration.ofNanos(nanos - (System.nanoTime() - start) % nanos));
  }
}
