package dev.garrison.sites.server;

import dev.garrison.core.process.Daemons;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** A thread that enrols sites, or admits and removes them. Any thread hands it work. */
final class RegistryThread {
  private static final Logger LOG = LogManager.getLogger();

  private final ScheduledThreadPoolExecutor thread;

  RegistryThread(String name) {
    thread =
        new ScheduledThreadPoolExecutor(
            1, Daemons.named(name), new ThreadPoolExecutor.DiscardPolicy());
    thread.setRemoveOnCancelPolicy(true);
  }

  void every(Duration period, Runnable work) {
    var unused =
        thread.scheduleWithFixedDelay(
            logged(work), period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
  }

  Future<?> schedule(Duration delay, Runnable work) {
    return thread.schedule(logged(work), delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  void execute(Runnable work) {
    thread.execute(logged(work));
  }

  /** Does work in this thread, and waits for it; does nothing once this is closed. */
  void await(Runnable work) {
    if (!thread.isShutdown()) {
      CompletableFuture.runAsync(work, thread).join();
    }
  }

  private static Runnable logged(Runnable work) {
    return () -> {
      try {
        work.run();
      } catch (RuntimeException | Error e) {
        LOG.error("a site could not be served", e);
      }
    };
  }

  void close() {
    thread.shutdownNow();
  }
}
