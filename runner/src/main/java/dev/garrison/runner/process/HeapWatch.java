package dev.garrison.runner.process;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Collects all garbage whenever the heap has grown. The serial collector of JDK 25 grows the old
 * generation up to the heap's limit before it collects there, so every long run would take that
 * much memory. A collection leaves room in proportion to what survives, so few are needed. Not
 * thread-safe.
 */
final class HeapWatch {
  /** {@code bin/launch} sets it where it chooses the serial collector. */
  private static final String PROPERTY = "garrison.watches-heap";

  private static final Duration PERIOD = Duration.ofMillis(100);

  private final LongSupplier heapSize;
  private final Runnable collection;
  private long accepted;

  HeapWatch(LongSupplier heapSize, Runnable collection) {
    this.heapSize = heapSize;
    this.collection = collection;
    accepted = heapSize.getAsLong();
  }

  /** Watches this JVM's heap in a daemon thread, if the launcher asks for that. */
  static void start() {
    if (Boolean.getBoolean(PROPERTY)) {
      HeapWatch watch = new HeapWatch(Runtime.getRuntime()::totalMemory, System::gc);
      Thread.ofPlatform().name("heap-watch").daemon().start(watch::run);
    }
  }

  private void run() {
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(PERIOD.toNanos());
      check();
    }
  }

  void check() {
    if (heapSize.getAsLong() > accepted) {
      collection.run();
      accepted = heapSize.getAsLong();
    }
  }
}
