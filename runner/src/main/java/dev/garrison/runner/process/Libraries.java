package dev.garrison.runner.process;

import com.google.common.base.Throwables;
import dev.garrison.experiments.Devices;
import dev.garrison.experiments.Graphs;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;

/** Starts TensorFlow and Log4j on other cores, since each takes some tenths of a second. */
public final class Libraries {
  private Libraries() {}

  /**
   * Does some work while TensorFlow loads. A failure to load takes the place of the work's, which
   * may only follow from it.
   */
  public static <T> T tensorFlowDuring(Supplier<T> work) {
    return during(
        () -> {
          Devices.tensorFlowVersion();
          // The first graph and the first configuration load many classes
          Graphs.empty().close();
          SessionConfig.of(1);
        },
        work);
  }

  private static <T> T during(Runnable start, Supplier<T> work) {
    // JDK 25 would use the common pool, which is too small for both libraries on two cores
    CompletableFuture<?> library =
        CompletableFuture.runAsync(start, task -> new Thread(task, "library").start());
    try {
      return work.get();
    } finally {
      // A process must not end while it loads a native library
      await(library);
    }
  }

  /** Does some work while Log4j starts. It must not log, since early messages would be lost. */
  public static <T> T log4jDuring(Supplier<T> work) {
    return during(() -> LogManager.getLogger(Libraries.class), work);
  }

  private static void await(CompletableFuture<?> work) {
    try {
      work.join();
    } catch (CompletionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      throw e;
    }
  }
}
