package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class HelpersTest {
  private final ForkJoinPool pool = new ForkJoinPool(4);

  @AfterEach
  void close() {
    pool.shutdown();
  }

  @Test
  void asManyThreadsWorkTogetherAsWereAskedFor() throws Exception {
    Phaser together = new Phaser(3);
    AtomicInteger ended = new AtomicInteger();
    CompletableFuture.runAsync(
            () ->
                Helpers.share(
                    3,
                    () -> {
                      together.arriveAndAwaitAdvance();
                      ended.incrementAndGet();
                    }),
            pool)
        .get();
    assertEquals(3, ended.get());
  }

  @Test
  void aHelperDoesItsSpareWorkAfterTheJobAndTheCallerDoesNot() throws Exception {
    Phaser together = new Phaser(2);
    CompletableFuture<Thread> idle = new CompletableFuture<>();
    Runnable job =
        () -> {
          Helpers.whenIdle(() -> idle.complete(Thread.currentThread()));
          together.arriveAndAwaitAdvance();
        };
    Supplier<Thread> sharing =
        () -> {
          Helpers.share(2, job);
          return Thread.currentThread();
        };
    assertNotSame(CompletableFuture.supplyAsync(sharing, pool).get(), idle.get());
  }

  @Test
  void aHelpersFailureReachesTheCallerAsItIs() throws Exception {
    RuntimeException failure = new IllegalStateException("disk");
    assertSame(
        failure,
        CompletableFuture.supplyAsync(
                () -> assertThrows(RuntimeException.class, () -> failInHelper(failure)), pool)
            .get());
  }

  private static void failInHelper(RuntimeException failure) {
    Thread caller = Thread.currentThread();
    Phaser together = new Phaser(2);
    Helpers.share(
        2,
        () -> {
          together.arriveAndAwaitAdvance();
          if (!Thread.currentThread().equals(caller)) {
            throw failure;
          }
        });
  }
}
