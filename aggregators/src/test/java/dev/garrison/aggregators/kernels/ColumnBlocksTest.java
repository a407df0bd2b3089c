package dev.garrison.aggregators.kernels;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.Test;

class ColumnBlocksTest {
  @Test
  void coversEveryColumnOnce() {
    for (int d : List.of(0, 1, 99, 100, 101, 1000, 12_345)) {
      int[] times = new int[d];
      ColumnBlocks.forEach(
          d,
          100,
          (from, to, block) -> {
            assertEquals(100 * block, from);
            for (int c = from; c < to; c++) {
              times[c]++;
            }
          });
      int[] once = new int[d];
      Arrays.fill(once, 1);
      assertArrayEquals(once, times, "d=" + d);
      assertEquals((d + 99) / 100, ColumnBlocks.count(d, 100));
    }
  }

  @Test
  void aLongBlockHoldsTheUsualOnesWithTheirNumbers() {
    List<String> seen = new ArrayList<>();
    ColumnBlocks.within(8192, 12_300, (from, to, block) -> seen.add(from + " " + to + " " + block));
    assertEquals(List.of("8192 12288 2", "12288 12300 3"), seen);
  }

  @Test
  void blocksBeginAtTheSamePlacesForEveryNumberOfThreads() {
    List<String> inCaller = blocks();
    for (int threads : new int[] {1, 3, 8}) {
      ForkJoinPool pool = new ForkJoinPool(threads);
      try {
        assertEquals(inCaller, pool.submit(ColumnBlocksTest::blocks).join());
      } finally {
        pool.shutdown();
      }
    }
  }

  private static List<String> blocks() {
    Set<String> seen = new ConcurrentSkipListSet<>();
    ColumnBlocks.forEach(50_000, (from, to, block) -> seen.add(block + ":" + from + "-" + to));
    return List.copyOf(seen);
  }

  @Test
  void staysInTheCallersPool() {
    ForkJoinPool pool = new ForkJoinPool(3);
    try {
      Set<ForkJoinPool> seen = ConcurrentHashMap.newKeySet();
      pool.submit(() ->
              ColumnBlocks.forEach(
                  10_000, 10, (from, to, block) -> seen.add(ForkJoinTask.getPool())))
          .join();
      assertEquals(Set.of(pool), seen);
    } finally {
      pool.shutdown();
    }
  }

  @Test
  void aCallerOutsideThePoolsWorksToo() {
    Set<Thread> seen = ConcurrentHashMap.newKeySet();
    ColumnBlocks.forEach(10, 10, (from, to, block) -> seen.add(Thread.currentThread()));
    assertEquals(Set.of(Thread.currentThread()), seen);
    assertEquals(false, Thread.currentThread() instanceof ForkJoinWorkerThread);
  }

  @Test
  void throwsWhatABodyThrows() {
    Exception e =
        assertThrows(
            IllegalStateException.class,
            () ->
                ColumnBlocks.forEach(
                    10_000,
                    10,
                    (from, to, block) -> {
                      if (block == 777) {
                        throw new IllegalStateException("block 777");
                      }
                    }));
    assertEquals(true, e.getMessage().contains("block 777"));
  }

  @Test
  void everyItemGetsEveryColumnOnce() {
    int d = 10;
    int items = 7;
    AtomicIntegerArray visits = new AtomicIntegerArray(items * d);
    ColumnBlocks.forEachTile(
        d,
        4,
        items,
        3,
        (from, to, item) -> {
          for (int k = from; k < to; k++) {
            visits.incrementAndGet(item * d + k);
          }
        });
    for (int k = 0; k < visits.length(); k++) {
      assertEquals(1, visits.get(k));
    }
  }
}
