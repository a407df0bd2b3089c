package dev.garrison.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeapWatchTest {
  @Test
  void collectsOnlyWhenTheHeapOutgrowsWhatTheLastCollectionLeft() {
    AtomicLong size = new AtomicLong(100);
    List<Long> collectedAt = new ArrayList<>();
    HeapWatch watch = new HeapWatch(size::get, () -> collectedAt.add(size.getAndAdd(50)));
    for (long next : new long[] {100, 110, 160, 160, 161}) {
      size.set(next);
      watch.check();
    }
    assertEquals(List.of(110L, 161L), collectedAt);
  }
}
