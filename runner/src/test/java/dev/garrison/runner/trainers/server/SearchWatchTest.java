package dev.garrison.runner.trainers.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.LongSearch;
import dev.garrison.runner.trainers.StopSignal;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class SearchWatchTest {
  /** A rule that would search until it is interrupted, as those of the product do. */
  private static String searchForEver() {
    while (true) {
      LongSearch.checkInterrupt();
      Thread.onSpinWait();
    }
  }

  @Test
  void endsASearchWhenTheRunIsToEnd() {
    StopSignal stop = new StopSignal();
    try (SearchWatch watch = new SearchWatch(stop, Optional.empty(), Duration.ZERO)) {
      stop.ask();
      CancellationException e =
          assertThrows(
              CancellationException.class, () -> watch.during(6, SearchWatchTest::searchForEver));
      assertEquals("step 7", e.getMessage());
      assertFalse(Thread.currentThread().isInterrupted(), "files are written after this");
    }
  }

  @Test
  void endsASearchThatTakesLongerThanTheUserWaits() {
    try (SearchWatch watch =
        new SearchWatch(new StopSignal(), Optional.of(Duration.ofMillis(1)), Duration.ZERO)) {
      UncheckedIOException e =
          assertThrows(
              UncheckedIOException.class, () -> watch.during(0, SearchWatchTest::searchForEver));
      String message = e.getMessage();
      assertTrue(message.startsWith("--max-wait: gave up after "), message);
      assertTrue(message.endsWith("step 1: waiting for the rule and the attack on it"), message);
    }
  }

  @Test
  void whatARuleThrowsByItselfIsLeftAsItIs() {
    try (SearchWatch watch =
        new SearchWatch(new StopSignal(), Optional.empty(), Duration.ofDays(1))) {
      IllegalStateException thrown = new IllegalStateException("the rule's own");
      assertEquals(
          thrown,
          assertThrows(
              IllegalStateException.class,
              () ->
                  watch.during(
                      0,
                      () -> {
                        throw thrown;
                      })));
      assertEquals("done", watch.during(1, () -> "done"));
    }
  }
}
