package dev.garrison.runner.optimizers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Spaces;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** What every optimizer does, against a slow and obvious oracle in doubles. */
abstract class OptimizerContract {
  private static final int DIMENSION = 1003;
  private static final int STEPS = 12;
  private static final long SEED = 20260101;

  /** One coordinate of the update; slot values by name are read and written in place. */
  interface Oracle {
    double step(double x, double gradient, double rate, long step, Map<String, Double> slots);
  }

  /** A specification to try, and what it means. */
  record Case(String spec, Oracle oracle, Map<String, Double> initialSlots) {}

  abstract List<Case> cases();

  static Optimizer create(String spec) {
    try (PluginRegistry registry = PluginRegistry.load(List.of(Optimizer.KIND), List.of())) {
      return registry.create(Optimizer.KIND, PluginSpec.parse(spec), Bindings.none());
    }
  }

  static String refusal(String spec) {
    return Assertions.assertThrows(UserException.class, () -> create(spec)).getMessage();
  }

  @Test
  void agreesWithTheOracleInParametersAndSlots() {
    for (Case tried : cases()) {
      try (ServerGraph server = new ServerGraph(create(tried.spec()), DIMENSION, 1)) {
        float[] start = gradient(0);
        server.initialize(start);
        double[] x = new double[DIMENSION];
        List<Map<String, Double>> slots =
            Arrays.stream(x).mapToObj(i -> copy(tried.initialSlots())).toList();
        for (int i = 0; i < DIMENSION; i++) {
          x[i] = start[i];
        }
        for (int step = 1; step <= STEPS; step++) {
          float[] gradient = gradient(step);
          float rate = rate(step);
          for (int i = 0; i < DIMENSION; i++) {
            x[i] = tried.oracle().step(x[i], gradient[i], rate, step, slots.get(i));
          }
          server.apply(gradient, rate, step).close();
        }
        check(tried, server, x, slots);
      }
    }
  }

  @Test
  void continuesToTheBitFromASnapshot() {
    for (Case tried : cases()) {
      try (ServerGraph whole = new ServerGraph(create(tried.spec()), DIMENSION, 1);
          ServerGraph resumed = new ServerGraph(create(tried.spec()), DIMENSION, 1)) {
        whole.initialize(gradient(0));
        run(whole, 1, STEPS / 2);
        try (Snapshot half = whole.snapshot()) {
          resumed.restore(half.parameters(), half.slots());
        }
        run(whole, STEPS / 2 + 1, STEPS);
        run(resumed, STEPS / 2 + 1, STEPS);
        try (Snapshot expected = whole.snapshot();
            Snapshot actual = resumed.snapshot()) {
          assertArrayEquals(
              values(expected.parameters()), values(actual.parameters()), tried.spec());
          expected
              .slots()
              .forEach((name, slot) ->
                  assertArrayEquals(
                      values(slot), values(actual.slots().get(name)), tried.spec() + ": " + name));
        }
      }
    }
  }

  @Test
  void agreesOnADeviceAndMovesBetweenSpaces() {
    try (DeviceSpace<?> space = Spaces.onDevice(ReplicaOptions.defaults())) {
      for (Case tried : cases()) {
        Optimizer optimizer = create(tried.spec());
        try (ServerGraph whole = new ServerGraph(optimizer, DIMENSION, 1);
            ServerGraph first = new ServerGraph(optimizer, DIMENSION, 1, space);
            ServerGraph second = new ServerGraph(optimizer, DIMENSION, 1);
            ServerGraph third = new ServerGraph(optimizer, DIMENSION, 1, space)) {
          whole.initialize(gradient(0));
          run(whole, 1, 9);
          first.initialize(gradient(0));
          run(first, 1, 3);
          try (Snapshot early = first.snapshot()) {
            // These steps must leave the snapshot alone
            run(first, 4, 5);
            second.restore(early.parameters(), early.slots());
          }
          run(second, 4, 6);
          try (Snapshot later = second.snapshot()) {
            third.restore(later.parameters(), later.slots());
          }
          run(third, 7, 9);
          try (Snapshot expected = whole.snapshot();
              Snapshot actual = third.snapshot()) {
            assertArrayEquals(
                values(expected.parameters()), values(actual.parameters()), tried.spec());
            expected
                .slots()
                .forEach((name, slot) ->
                    assertArrayEquals(
                        values(slot), values(actual.slots().get(name)), tried.spec()));
          }
        }
        assertEquals(0, space.vectors(), tried.spec());
      }
    }
  }

  @Test
  void neverChangesParametersOrSnapshotsItHandedOut() {
    for (Case tried : cases()) {
      try (ServerGraph server = new ServerGraph(create(tried.spec()), DIMENSION, 1)) {
        server.initialize(gradient(0));
        try (Parameters first = server.apply(gradient(1), rate(1), 1);
            Snapshot snapshot = server.snapshot()) {
          float[] before = values(first);
          Map<String, float[]> slotsBefore = new TreeMap<>();
          snapshot.slots().forEach((name, slot) -> slotsBefore.put(name, values(slot)));
          run(server, 2, STEPS);
          assertArrayEquals(before, values(first), tried.spec());
          assertArrayEquals(before, values(snapshot.parameters()), tried.spec());
          snapshot
              .slots()
              .forEach((name, slot) ->
                  assertArrayEquals(
                      slotsBefore.get(name), values(slot), tried.spec() + ": " + name));
        }
      }
    }
  }

  private static void check(
      Case tried, ServerGraph server, double[] x, List<Map<String, Double>> slots) {
    try (Snapshot snapshot = server.snapshot()) {
      assertEquals(tried.initialSlots().keySet(), snapshot.slots().keySet(), tried.spec());
      double[] expected = x;
      compare(tried.spec() + " parameters, seed " + SEED, expected, snapshot.parameters());
      snapshot
          .slots()
          .forEach((name, slot) ->
              compare(
                  tried.spec() + " slot " + name + ", seed " + SEED,
                  slots.stream().mapToDouble(all -> all.get(name)).toArray(),
                  slot));
    }
  }

  private static void compare(String what, double[] expected, Parameters actual) {
    float[] values = values(actual);
    for (int i = 0; i < expected.length; i++) {
      // A step rounds about ten times, each by at most 6e-8 of the value: twelve steps stay below
      // 1e-5, and every mistake in a formula is far above.
      assertEquals(expected[i], values[i], 2e-5 * Math.max(1, Math.abs(expected[i])), what);
    }
  }

  private static void run(ServerGraph server, int from, int to) {
    for (int step = from; step <= to; step++) {
      server.apply(gradient(step), rate(step), step).close();
    }
  }

  /** Normal values, one in five of them zero. */
  private static float[] gradient(int step) {
    float[] values = new float[DIMENSION];
    fill(values, new Random(SEED + step));
    for (int i = step % 5; i < DIMENSION; i += 5) {
      values[i] = 0;
    }
    return values;
  }

  private static float rate(int step) {
    return 0.1f / step;
  }

  private static void fill(float[] values, Random random) {
    for (int i = 0; i < values.length; i++) {
      values[i] = (float) random.nextGaussian();
    }
  }

  private static Map<String, Double> copy(Map<String, Double> slots) {
    return new TreeMap<>(slots);
  }

  static float[] values(Parameters parameters) {
    float[] values = new float[parameters.dimension()];
    parameters.copyTo(values);
    return values;
  }
}
