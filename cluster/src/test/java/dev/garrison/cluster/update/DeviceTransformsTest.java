package dev.garrison.cluster.update;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.LoopDevice;
import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.core.Seed;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class DeviceTransformsTest {
  private static final int D = 3;

  /** By step and worker. They include updates that are not finite, huge, and below the flush. */
  private static final float[][][] UPDATES = {
    {{1, -2, 1e-16f}, {0.25f, 0, 0}},
    {{Float.NaN, 1, 1}, {3e38f, -3e38f, 1}},
    {{0.1f, 0.2f, 0}, {1, Float.POSITIVE_INFINITY, 0}},
    {{0, 0, 0}, {-1, 1, 1e-20f}}
  };

  static List<UpdateSpec> specs() {
    UpdateSpec momentum = UpdateSpec.of(0, 0.9f, ChosenCodec.FLOAT32.spec());
    return List.of(
        momentum,
        momentum.withFlushedMomentum(),
        momentum.withFlushedMomentum().withLookAhead(),
        UpdateSpec.of(2, 0.5f, ChosenCodec.FLOAT32.spec()));
  }

  private static List<Transforms> workers(UpdateSpec spec, RowSpace space) {
    return IntStream.range(0, 2)
        .mapToObj(id -> new Transforms(spec, Custody.SIMULATED, id, D, new Seed(0), space))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("specs")
  void aDeviceGivesTheBitsOfTheHeap(UpdateSpec spec) {
    try (DeviceSpace<?> device = LoopDevice.space()) {
      List<Transforms> here = workers(spec, RowSpace.heap());
      List<Transforms> there = workers(spec, device);
      Row[] rows = {device.take(D), device.take(D)};
      for (float[][] updates : UPDATES) {
        Row.of(updates[0]).copyTo(rows[0]);
        Row.of(updates[1]).copyTo(rows[1]);

        Transforms.apply(there, rows);

        for (int id = 0; id < rows.length; id++) {
          float[] expected = updates[id].clone();
          here.get(id).apply(0, expected);
          assertArrayEquals(expected, rows[id].values());
          assertArrayEquals(
              here.get(id).state().get("momentum"), there.get(id).state().get("momentum"));
        }
      }
    }
  }
}
