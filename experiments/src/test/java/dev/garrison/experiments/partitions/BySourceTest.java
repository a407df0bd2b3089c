package dev.garrison.experiments.partitions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.TableDataset;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BySourceTest {
  @Test
  void theLargestSourceGoesFirstIntoTheEmptiestWorker() {
    assertArrayEquals(
        new int[] {2, 0, 1, -1, 2, 1}, SourcePacking.bySize(new long[] {4, 9, 5, 0, 3, 2}, 3));
  }

  @Test
  void suspectsShareAWorkerUnlessOthersWouldStayEmpty() {
    long[] sizes = {9, 8, 7, 6, 5};
    assertArrayEquals(
        new int[] {3, 3, 0, 1, 2}, SourcePacking.bySize(sizes, source -> source < 2, 4));
    assertArrayEquals(
        new int[] {3, 4, 0, 1, 2}, SourcePacking.bySize(sizes, source -> source < 2, 5));
  }

  @Test
  void hashesFillEveryWorkerAndAmongManyIgnoreWhoElseIsThere() {
    List<String> names = IntStream.range(0, 100).mapToObj(k -> "s" + k).toList();
    assertEquals(7, IntStream.of(SourcePacking.byName(names.subList(0, 7), 7)).distinct().count());
    assertTrue(SourcePacking.dependsOnList(names.subList(0, 7), 7));
    assertArrayEquals(
        Arrays.copyOfRange(SourcePacking.byName(names, 7), 3, 100),
        SourcePacking.byName(names.subList(3, 100), 7));
  }

  @Test
  void examplesWithoutSourcesAreRefused() {
    Dataset data =
        new TableDataset(new DataShape(ImmutableList.of(1), 0), new float[2], new float[2]);
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () -> new BySource(false, false).assign(data, 2, new Seed(0)))
            .getMessage();
    assertTrue(message.contains("--source"), message);
  }
}
