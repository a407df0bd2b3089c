package dev.garrison.runner.training;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BackgroundTest {
  private static Stream<Throwable> failures() {
    return Stream.of(
        new OutOfMemoryError("of the test's"),
        new StackOverflowError(),
        new IllegalStateException("of the test's"));
  }

  private static void fail(Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    throw (RuntimeException) failure;
  }

  @ParameterizedTest
  @MethodSource("failures")
  void whatAJobThrewIsThrownAtTheEnd(Throwable failure) {
    Background background = new Background("test");
    background.submit(() -> fail(failure));

    assertSame(failure, assertThrows(failure.getClass(), background::close));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void whatAJobThrewIsThrownAtTheNextStepAndNotAgain(Throwable failure) {
    try (Background background = new Background("test")) {
      background.submit(() -> fail(failure));
      background.awaitFewer(1);

      assertSame(failure, assertThrows(failure.getClass(), background::check));
    }
  }

  @Test
  void noJobIsTakenAfterOneThatFailed() {
    List<Integer> done = new ArrayList<>();
    try (Background background = new Background("test")) {
      background.submit(() -> fail(new OutOfMemoryError("of the test's")));
      background.awaitFewer(1);

      assertThrows(OutOfMemoryError.class, () -> background.submit(() -> done.add(1)));
      assertEquals(0, background.pending());
    }
    assertEquals(List.of(), done);
  }

  @Test
  void gatheredJobsRunBeforeLaterOnesAndAtTheEnd() {
    List<Integer> done = new ArrayList<>();
    try (Background background = new Background("test")) {
      background.submitSoon(() -> done.add(1));
      background.submit(() -> done.add(2));
      background.awaitFewer(1);
      background.submitSoon(() -> done.add(3));
      background.settle(() -> done.add(4), Duration.ofMinutes(5));
      assertEquals(List.of(1, 2, 3, 4), done);
      background.submitSoon(() -> done.add(5));
    }
    assertEquals(List.of(1, 2, 3, 4, 5), done);
  }

  @Test
  void aGatheredJobRunsAlthoughNoOtherFollows() throws Exception {
    try (Background background = new Background("test")) {
      for (int turn = 0; turn < 2; turn++) {
        CompletableFuture<String> thread = new CompletableFuture<>();
        background.submitSoon(() -> thread.complete(Thread.currentThread().getName()));
        assertEquals("test", thread.get(5, TimeUnit.MINUTES));
      }
    }
  }

  @Test
  void gatheredJobsThatKeepComingLetOthersRun() {
    AtomicBoolean ended = new AtomicBoolean();
    try (Background background = new Background("test")) {
      gatherUntil(ended, background);
      background.settle(() -> ended.set(true), Duration.ofMinutes(5));
      assertTrue(ended.getAndSet(true));
    }
  }

  private static void gatherUntil(AtomicBoolean ended, Background background) {
    if (!ended.get()) {
      background.submitSoon(() -> gatherUntil(ended, background));
    }
  }
}
