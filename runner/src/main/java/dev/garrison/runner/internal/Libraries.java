package dev.garrison.runner.internal;

import com.google.common.base.Throwables;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.Devices;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;

/** Starts TensorFlow and Log4j on other cores, since each takes some tenths of a second. */
@Internal
public final class Libraries {
  private Libraries() {}

  /**
   * Does some work while TensorFlow loads. A failure to load takes the place of the work's, which
   * may only follow from it.
   */
  public static <T> T tensorFlowDuring(Supplier<T> work) {
    return during(
        () -> {
          linkForLog4j();
          Devices.tensorFlowVersion();
        },
        work);
  }

  /** Log4j asks for these, and could not link their native code while TensorFlow's loads. */
  private static void linkForLog4j() {
    List<String> unusedOptions = ManagementFactory.getRuntimeMXBean().getInputArguments();
    try {
      InetAddress unusedAddress = InetAddress.getLocalHost();
    } catch (UnknownHostException e) {
      // The code is linked all the same, and the address is not needed
    }
  }

  private static <T> T during(Runnable start, Supplier<T> work) {
    CompletableFuture<?> library = CompletableFuture.runAsync(start);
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
