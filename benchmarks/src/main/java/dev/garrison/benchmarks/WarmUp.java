package dev.garrison.benchmarks;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.LongSupplier;

/** Repeats a call until the JIT has compiled it. On a slow machine, that takes several seconds. */
final class WarmUp {
  /** The usual time: a round in which the JIT works, and one in which it does not. */
  static final double SECONDS = 2;

  private static final long ROUND_MILLIS = 1000;
  private static final long MAXIMUM_MILLIS = 15_000;

  /** The JIT is done if it worked for less than this in a round. */
  private static final long QUIET_MILLIS = 20;

  private WarmUp() {}

  /** Returns after a round without compilation, or after the maximum time. */
  static void of(Runnable call) {
    CompilationMXBean jit = ManagementFactory.getCompilationMXBean();
    boolean timed = jit != null && jit.isCompilationTimeMonitoringSupported();
    of(call, () -> System.nanoTime() / 1_000_000, timed ? jit::getTotalCompilationTime : () -> 0);
  }

  /**
   * @param clock milliseconds
   * @param compiling milliseconds that the JIT has worked so far
   */
  static void of(Runnable call, LongSupplier clock, LongSupplier compiling) {
    long start = clock.getAsLong();
    long before;
    do {
      before = compiling.getAsLong();
      long round = clock.getAsLong();
      do {
        call.run();
      } while (clock.getAsLong() - round < ROUND_MILLIS);
    } while (compiling.getAsLong() - before >= QUIET_MILLIS
        && clock.getAsLong() - start < MAXIMUM_MILLIS);
  }
}
