package dev.garrison.experiments.partitions;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.NumberedDataset;
import dev.garrison.experiments.Partition;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ValidationSplitTest {
  private static final PluginRegistry REGISTRY =
      PluginRegistry.load(List.of(Partition.KIND), List.of());

  private static int[] trained(String arguments, Dataset data, int workers, long seed) {
    return Arrays.stream(
            Partition.create(REGISTRY, PluginSpec.parse("validation-split," + arguments))
                .assign(data, workers, new Seed(seed)))
        .flatMapToInt(IntStream::of)
        .distinct()
        .sorted()
        .toArray();
  }

  @Test
  void everyClassGivesItsShare() {
    Dataset data = NumberedDataset.cyclic(200, 4);
    for (int seed = 0; seed < 20; seed++) {
      assertArrayEquals(
          new int[] {40, 40, 40, 40},
          PartitionContract.histogram(data, trained("share:0.2", data, 7, seed)));
    }
  }

  @Test
  void theSeedDecidesAndTheWorkersDoNot() {
    Dataset data = NumberedDataset.cyclic(100, 2);
    int[] trained = trained("of:iid", data, 3, 1);
    assertEquals(90, trained.length);
    assertArrayEquals(trained, trained("of:all-examples", data, 200, 1));
    assertFalse(Arrays.equals(trained, trained("of:iid", data, 3, 2)));
  }

  @Test
  void groupsStayTogetherEvenIfThereAreFew() {
    Dataset data =
        new Dataset() {
          @Override
          public DataShape shape() {
            return new DataShape(ImmutableList.of(1), 0);
          }

          @Override
          public int size() {
            return 20;
          }

          @Override
          public void read(int index, Batch batch, int slot) {
            batch.inputs()[slot] = index;
          }

          @Override
          public float target(int index) {
            return 0;
          }

          @Override
          public OptionalLong splitKey(int index) {
            return OptionalLong.of(index % 2);
          }
        };
    for (int seed = 0; seed < 20; seed++) {
      int[] trained = trained("share:0.1", data, 2, seed);
      assertArrayEquals(IntStream.range(0, 10).map(k -> 2 * k + trained[0]).toArray(), trained);
    }
  }

  /** Returns 600 examples in groups of so many neighbours. */
  private static Dataset grouped(int groupSize, IntUnaryOperator classOf) {
    return new Dataset() {
      @Override
      public DataShape shape() {
        return new DataShape(ImmutableList.of(1), 3);
      }

      @Override
      public int size() {
        return 600;
      }

      @Override
      public void read(int index, Batch batch, int slot) {
        batch.inputs()[slot] = index;
      }

      @Override
      public float target(int index) {
        return classOf.applyAsInt(index);
      }

      @Override
      public OptionalLong splitKey(int index) {
        return OptionalLong.of(index / groupSize);
      }
    };
  }

  @Test
  void groupsAreDrawnWithinEachClass() {
    Dataset data = grouped(5, index -> index < 50 ? 0 : index < 200 ? 1 : 2);
    Set<List<Integer>> draws = new HashSet<>();
    for (int seed = 0; seed < 20; seed++) {
      int[] trained = trained("share:0.1", data, 2, seed);
      assertArrayEquals(new int[] {45, 135, 360}, PartitionContract.histogram(data, trained));
      assertEquals(108, IntStream.of(trained).map(index -> index / 5).distinct().count());
      draws.add(Ints.asList(trained));
    }
    assertEquals(20, draws.size());
  }

  @Test
  void aClassInTwoMixedGroupsIsInBothPartsAndOneInASingleGroupIsTrainedOn() {
    Dataset data = grouped(10, index -> index == 5 || index == 305 ? 1 : index == 6 ? 2 : 0);
    for (int seed = 0; seed < 20; seed++) {
      assertArrayEquals(
          new int[] {538, 1, 1},
          PartitionContract.histogram(data, trained("share:0.1", data, 2, seed)));
    }
  }

  @Test
  void trainingKeepsAnExampleOfEveryClass() {
    Dataset data = NumberedDataset.cyclic(5, 4);
    assertArrayEquals(
        new int[] {1, 1, 1, 1},
        PartitionContract.histogram(data, trained("share:0.5", data, 1, 1)));
    assertThrows(
        IllegalArgumentException.class,
        () -> trained("share:0.5", NumberedDataset.cyclic(4, 4), 1, 1));
  }
}
