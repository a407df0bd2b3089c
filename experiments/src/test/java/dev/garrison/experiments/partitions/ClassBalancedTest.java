package dev.garrison.experiments.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.Batch;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.NumberedDataset;
import dev.garrison.experiments.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClassBalancedTest {
  private static final Dataset DATA = NumberedDataset.cyclic(30, 3);

  /** Four examples of class 0, one of class 1, and none of class 2. */
  private static final int[] SHARD = {0, 3, 4, 6, 9};

  private static BatchSampler sampler(String of) {
    try (PluginRegistry registry = PluginRegistry.load(List.of(Partition.KIND), List.of())) {
      return new BatchSampler(
          DATA, SHARD, new Seed(1), new ClassBalanced(PluginSpec.of(of), registry).order());
    }
  }

  private static List<Float> batch(BatchSampler sampler, long step) {
    Batch batch = new Batch(DATA.shape(), 3);
    sampler.fill(step, batch);
    return IntStream.range(0, 3)
        .mapToObj(slot -> batch.inputs()[slot * DATA.shape().features()])
        .toList();
  }

  @Test
  void examplesComeInProportionToTheirClassWeights() {
    Map<Float, Integer> counts = new HashMap<>();
    try (BatchSampler sampler = sampler("iid")) {
      for (int step = 0; step < 8; step++) {
        batch(sampler, step).forEach(example -> counts.merge(example, 1, Integer::sum));
      }
    }
    assertEquals(Map.of(0f, 3, 3f, 3, 6f, 3, 9f, 3, 4f, 12), counts);
  }

  @Test
  void aBatchDoesNotDependOnTheOnesBefore() {
    try (BatchSampler forward = sampler("iid");
        BatchSampler backward = sampler("iid")) {
      List<List<Float>> all =
          IntStream.range(0, 20).mapToObj(step -> batch(forward, step)).toList();
      for (int step = 19; step >= 0; step--) {
        assertEquals(all.get(step), batch(backward, step));
      }
    }
  }

  @Test
  void refusesAPartitionWithItsOwnOrder() {
    assertThrows(UserException.class, () -> sampler("consecutive"));
  }
}
