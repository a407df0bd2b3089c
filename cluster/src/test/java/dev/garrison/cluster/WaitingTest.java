package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WaitingTest {
  private static final long SECOND = 1_000_000_000;

  private final AtomicLong clock = new AtomicLong(Long.MAX_VALUE - SECOND);

  /** The seconds at which something is said, looking every second for so long. */
  private List<Integer> said(Waiting waiting, int seconds) {
    List<Integer> said = new ArrayList<>();
    for (int second = 1; second <= seconds; second++) {
      clock.addAndGet(SECOND);
      int now = second;
      waiting.look(() -> {
        said.add(now);
        return "waiting for a test";
      });
    }
    return said;
  }

  @Test
  void saysWhatIsWaitedForEverMoreSeldom() {
    Waiting waiting = new Waiting(Optional.empty(), clock::get);
    assertEquals(List.of(10, 20, 40, 80, 160, 320, 640, 1280, 2560, 4360), said(waiting, 5000));
  }

  @Test
  void ofManyWaitsOnlyOneThatIsLongerThanAllBeforeIsNews() {
    Waiting waiting = new Waiting(Optional.empty(), clock::get);
    assertEquals(List.of(10), said(waiting, 15));
    waiting.beginAgain();
    assertEquals(List.of(), said(waiting, 15));
    waiting.beginAgain();
    assertEquals(List.of(20), said(waiting, 25));
  }

  @Test
  void givesUpWhenItHasTakenTooLong() {
    Waiting waiting = new Waiting(Optional.of(Duration.ofSeconds(180)), clock::get);
    said(waiting, 180);
    clock.addAndGet(SECOND);
    UncheckedIOException e =
        assertThrows(
            UncheckedIOException.class, () -> waiting.look(() -> "waiting for nodes: none"));
    assertEquals("--max-wait: gave up after 3 min, waiting for nodes: none", e.getMessage());
  }

  @Test
  void onlyAJobWithoutALimitGivesItsClusterTenMinutes() {
    Map<String, String> slurm = Map.of("SLURM_JOB_ID", "1");
    Waiting job = Waiting.forCluster(Optional.empty(), slurm, clock::get);
    Waiting patient = Waiting.forCluster(Optional.of(Duration.ofHours(1)), slurm, clock::get);
    Waiting byHand = Waiting.forCluster(Optional.empty(), Map.of(), clock::get);
    clock.addAndGet(Duration.ofMinutes(10).toNanos());
    job.look(() -> "none");
    clock.incrementAndGet();
    patient.look(() -> "none");
    byHand.look(() -> "none");
    assertEquals(
        "the job's cluster is not reachable: gave up after 10 min, none",
        assertThrows(UncheckedIOException.class, () -> job.look(() -> "none")).getMessage());
  }
}
