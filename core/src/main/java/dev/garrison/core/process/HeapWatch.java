package dev.garrison.core.process;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Collects all garbage whenever the used heap has grown by half, or by 128 MiB if that is more.
 * Each collector of JDK 25 lets old garbage pile up in proportion to the heap's limit, which is
 * most of the machine, and TensorFlow or Python need that memory. Not thread-safe.
 */
public final class HeapWatch {
  private static final long MIN_GROWTH = 128L << 20;
  private static final long PERIOD = Duration.ofMillis(100).toNanos();

  /** The watch rests this many times as long as it collected, so that brief ones cost a tenth. */
  private static final int REST = 9;

  /** Garbage piles up during a rest, and a collection may be slow only because the machine is. */
  private static final long MAX_REST = Duration.ofSeconds(1).toNanos();

  private final LongSupplier used;
  private final Runnable collection;

  /** The least use since the last collection, in bytes. */
  private long live;

  HeapWatch(LongSupplier used, Runnable collection) {
    this.used = used;
    this.collection = collection;
  }

  /** Watches this JVM's heap in a daemon thread. A library must not do that to its user's JVM. */
  public static void start() {
    Runtime runtime = Runtime.getRuntime();
    HeapWatch watch = new HeapWatch(() -> runtime.totalMemory() - runtime.freeMemory(), System::gc);
    Thread.ofPlatform().name("heap-watch").daemon().start(watch::run);
  }

  private void run() {
    while (!Thread.currentThread().isInterrupted()) {
      long start = System.nanoTime();
      boolean collected = check();
      long rest = collected ? REST * (System.nanoTime() - start) : 0;
      LockSupport.parkNanos(Math.clamp(rest, PERIOD, MAX_REST));
    }
  }

  /** Collects if that is due, and returns whether it was. */
  boolean check() {
    long now = used.getAsLong();
    live = Math.min(live, now);
    if (now - live <= Math.max(MIN_GROWTH, live / 2)) {
      return false;
    }
    collection.run();
    live = used.getAsLong();
    return true;
  }
}
