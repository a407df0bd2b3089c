package dev.garrison.data.tables.reading;

import dev.garrison.core.process.GarbageCollection;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Collects garbage during a long pass over rows. Pages and sampled rows live long enough to reach
 * the old generation, which the JVM would let grow by hundreds of megabytes first. Any thread.
 */
public final class PeriodicCollection {
  private static final long CELLS = 20_000_000;

  private final AtomicLong cells = new AtomicLong();

  public void after(Row row) {
    if (cells.addAndGet(row.width()) % CELLS < row.width()) {
      GarbageCollection.inOwnJvm();
    }
  }
}
