package dev.garrison.runner.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class WindowsTest {
  private static Windows windows(
      int workers, int buffer, String pace, OptionalInt stalest, Integer... byzantine) {
    return new Windows(
        new Arrivals(buffer, stalest, 0, Paces.read(pace, workers)),
        new WorkerRoles(
            workers,
            byzantine.length,
            ImmutableSortedSet.copyOf(List.of(byzantine)),
            ImmutableSortedSet.of(),
            ImmutableSortedSet.of()));
  }

  /** Counted by hand: a is done at 1, b at 2, and a again at 2; then a at 3, b at 4. */
  @Test
  void theFirstThatAreDoneMakeAStep() {
    Windows windows = windows(3, 2, "1=2,2=3", OptionalInt.empty());
    assertEquals(Map.of(0, 0L, 1, 0L), windows.window(0).versions());
    assertEquals(2, windows.window(0).time());
    // Worker 0 goes on at step 1 and time 2, and is done at 3 like worker 2
    assertEquals(Map.of(0, 1L, 2, 0L), windows.window(1).versions());
    assertEquals(3, windows.window(1).time());
    assertEquals(ImmutableSet.of(1L, 2L), windows.window(1).needed());
  }

  @Test
  void byzantineWorkersHaveTheirShareInEveryStepAndNoMore() {
    Windows windows = windows(7, 4, "0=5", OptionalInt.empty(), 2, 3);
    for (long step = 0; step < 50; step++) {
      Map<Integer, Long> versions = windows.window(step).versions();
      assertEquals(4, versions.size());
      assertEquals(step, versions.get(2));
      assertEquals(step, versions.get(3));
    }
  }

  @Test
  void whatIsTooOldDoesNotCount() {
    Windows windows = windows(5, 2, "4=20", OptionalInt.of(3));
    Windows all = windows(5, 2, "4=20", OptionalInt.empty());
    boolean slowOneCounts = false;
    for (long step = 0; step < 200; step++) {
      long now = step;
      assertTrue(windows.window(step).versions().values().stream().allMatch(of -> now - of <= 3));
      slowOneCounts |= all.window(step).versions().containsKey(4);
    }
    assertTrue(slowOneCounts);
  }

  @Test
  void equallyFastWorkersCountEquallyOftenUnderAnyLimit() {
    for (int n : new int[] {4, 7, 10, 12}) {
      for (int buffer = 1; buffer <= n; buffer++) {
        for (int limit : new int[] {0, 1, 2, 3, 1000}) {
          // Beside a slow one
          Windows windows = windows(n + 1, buffer, n + "=3", OptionalInt.of(limit));
          int[] counts = new int[n + 1];
          for (long step = 0; step < 100; step++) {
            windows.window(step).versions().keySet().forEach(worker -> counts[worker]++);
          }
          int[] fast = Arrays.copyOf(counts, n);
          assertTrue(
              Ints.max(fast) - Ints.min(fast) <= 2,
              "B=%d, S=%d: %s".formatted(buffer, limit, Arrays.toString(counts)));
        }
      }
    }
  }

  @Test
  void anEarlierStepIsTheSameWheneverItIsAskedFor() {
    Windows windows = windows(9, 5, "1=3,4=7", OptionalInt.empty());
    Map<Long, Windows.Window> first = new HashMap<>();
    for (long step = 0; step < 40; step++) {
      first.put(step, windows.window(step));
    }
    assertEquals(first.get(7L), windows.window(7));
    assertEquals(first.get(39L), windows.window(39));
  }
}
