package dev.garrison.core.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeapWatchTest {
  @Test
  void collectsOnlyWhenTheHeapOutgrowsWhatTheLastCollectionLeft() {
    AtomicLong mib = new AtomicLong();
    List<Long> collectedAt = new ArrayList<>();
    // Each collection frees 100 MiB
    HeapWatch watch =
        new HeapWatch(() -> mib.get() << 20, () -> collectedAt.add(mib.getAndAdd(-100)));
    for (long next : new long[] {128, 129, 157, 1100, 1500, 1501, 50, 178, 179}) {
      mib.set(next);
      watch.check();
    }
    assertEquals(List.of(129L, 1100L, 1501L, 179L), collectedAt);
  }
}
