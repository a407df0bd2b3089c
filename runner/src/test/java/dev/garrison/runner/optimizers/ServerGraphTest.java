package dev.garrison.runner.optimizers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Spaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ServerGraphTest {
  private static final float[] START = {1, 2, 3};
  private static final float[] GRADIENT = {1, 0, -1};

  @Test
  void stepsAndShowsWhereItStands() {
    try (ServerGraph server = new ServerGraph(new Sgd(), 3, 1)) {
      server.initialize(START);
      try (Parameters stepped = server.apply(GRADIENT, 0.5f, 1);
          Parameters current = server.current()) {
        assertArrayEquals(new float[] {0.5f, 2, 3.5f}, OptimizerContract.values(stepped));
        assertArrayEquals(new float[] {0.5f, 2, 3.5f}, OptimizerContract.values(current));
      }
    }
  }

  /**
   * The gradient's memory is free for the next tensor. On some processors, TensorFlow keeps freed
   * blocks in a pool, so the process need not shrink in between.
   */
  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("gate")
  void keepsNoCopyOfTheGradientBetweenSteps() throws IOException {
    float[] vector = new float[50_000_000];
    try (ServerGraph server = new ServerGraph(new Sgd(), vector.length, 1)) {
      server.initialize(vector);
      long before = residentBytes();
      server.apply(vector, 0.5f, 1).close();
      try (Parameters next = Parameters.copyOf(vector)) {
        long grown = residentBytes() - before;
        assertTrue(grown < 1.5 * Float.BYTES * next.dimension(), grown + " bytes more");
      }
    }
  }

  /** A vector that one step left behind would add 400 MB. */
  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("gate")
  void stepsOnADeviceCopyNothingAndStayLevel() throws IOException {
    int dimension = 1_000_000;
    try (DeviceSpace<?> space = Spaces.onDevice(ReplicaOptions.defaults());
        ServerGraph server = new ServerGraph(new Momentum(0.9f, false, 0), dimension, 1, space)) {
      float[] values = new float[dimension];
      Arrays.fill(values, 1);
      server.initialize(values);
      Row gradient = space.take(dimension);
      long traffic = space.traffic();
      long before = 0;
      for (int step = 1; step <= 110; step++) {
        before = step == 10 ? residentBytes() : before;
        try (Parameters at = server.current()) {
          space.scale(1.0 / step, at.row(space), gradient);
        }
        assertTrue(space.products(new Row[] {gradient}, Optional.empty())[0][0] > 0);
        server.apply(gradient, 0.01f / step, step).close();
        assertEquals(3, space.vectors());
      }
      assertEquals(traffic, space.traffic());
      long grown = residentBytes() - before;
      assertTrue(grown < 200_000_000, grown + " bytes more");
    }
  }

  private static long residentBytes() throws IOException {
    String status = Files.readString(Path.of("/proc/self/status"));
    return 1024 * Long.parseLong(status.replaceFirst("(?s).*RssAnon:\\s*(\\d+).*", "$1"));
  }

  @Test
  void leavesTheGivenArraysAlone() {
    float[] start = START.clone();
    float[] gradient = GRADIENT.clone();
    try (ServerGraph server = new ServerGraph(new Sgd(), 3, 1)) {
      server.initialize(start);
      server.apply(gradient, 0.5f, 1).close();
      server.apply(gradient, 0.5f, 2).close();
    }
    assertArrayEquals(START, start);
    assertArrayEquals(GRADIENT, gradient);
  }

  @Test
  void startsOverWhenInitializedAgain() {
    try (ServerGraph server = new ServerGraph(new Momentum(0.9f, false, 0), 3, 1)) {
      server.initialize(START);
      server.apply(GRADIENT, 0.5f, 1).close();
      server.initialize(START);
      try (Snapshot snapshot = server.snapshot()) {
        assertArrayEquals(START, OptimizerContract.values(snapshot.parameters()));
        assertArrayEquals(new float[3], OptimizerContract.values(snapshot.slots().get("momentum")));
      }
    }
  }

  @Test
  void doesNotMixUpTwoServers() {
    try (ServerGraph first = new ServerGraph(new Sgd(), 3, 1);
        ServerGraph second = new ServerGraph(new Sgd(), 3, 1)) {
      first.initialize(START);
      second.initialize(new float[] {7, 8, 9});
      first.apply(GRADIENT, 1, 1).close();
      try (Parameters untouched = second.current()) {
        assertArrayEquals(new float[] {7, 8, 9}, OptimizerContract.values(untouched));
      }
    }
  }

  @Test
  void leavesRestoredVectorsAlone() {
    try (ServerGraph server = new ServerGraph(new Momentum(0.9f, false, 0), 3, 1);
        Parameters values = Parameters.copyOf(START);
        Parameters slot = Parameters.copyOf(new float[] {4, 5, 6})) {
      server.restore(values, Map.of("momentum", slot));
      server.apply(GRADIENT, 0.5f, 1).close();
      assertArrayEquals(START, OptimizerContract.values(values));
      assertArrayEquals(new float[] {4, 5, 6}, OptimizerContract.values(slot));
    }
  }

  @Test
  void keepsTheSlotsOfReplacedParameters() {
    try (ServerGraph server = new ServerGraph(new Momentum(0.9f, false, 0), 3, 1);
        Parameters others = Parameters.copyOf(new float[] {7, 8, 9})) {
      server.initialize(START);
      server.apply(GRADIENT, 0.5f, 1).close();
      server.replace(others);
      try (Snapshot snapshot = server.snapshot()) {
        assertArrayEquals(new float[] {7, 8, 9}, OptimizerContract.values(snapshot.parameters()));
        assertArrayEquals(GRADIENT, OptimizerContract.values(snapshot.slots().get("momentum")));
      }
    }
  }

  @Test
  void outlivedByWhatItHandedOut() {
    Parameters kept;
    try (ServerGraph server = new ServerGraph(new Sgd(), 3, 1)) {
      server.initialize(START);
      kept = server.current();
    }
    try (kept) {
      assertArrayEquals(START, OptimizerContract.values(kept));
    }
  }

  @Test
  void carriesValuesThatAreNotFinite() {
    try (ServerGraph server = new ServerGraph(new Sgd(), 3, 1)) {
      server.initialize(START);
      float[] gradient = {Float.NaN, Float.POSITIVE_INFINITY, 0};
      try (Parameters stepped = server.apply(gradient, 1, 1)) {
        assertArrayEquals(
            new float[] {Float.NaN, Float.NEGATIVE_INFINITY, 3}, OptimizerContract.values(stepped));
      }
    }
  }

  @Test
  void namesWhatDoesNotFit() {
    try (ServerGraph server = new ServerGraph(new Momentum(0.9f, false, 0), 3, 1);
        Parameters good = Parameters.copyOf(START);
        Parameters bad = Parameters.copyOf(new float[2])) {
      server.initialize(START);
      refuses("parameters: expected length 3, got 2", () -> server.initialize(new float[2]));
      refuses(
          "aggregated gradient: expected length 3, got 4", () -> server.apply(new float[4], 1, 1));
      refuses("step: counted from 1, got 0", () -> server.apply(GRADIENT, 1, 0));
      refuses(
          "optimizer slots: expected [momentum], got [m]",
          () -> server.restore(good, Map.of("m", good)));
      refuses(
          "slot momentum: expected length 3, got 2",
          () -> server.restore(good, Map.of("momentum", bad)));
      refuses(
          "parameters: expected length 3, got 2",
          () -> server.restore(bad, ImmutableSortedMap.of("momentum", good)));
    }
    refuses(
        "server graph: needs dimension >= 1 and threads >= 1, got dimension=0, threads=1",
        () -> new ServerGraph(new Sgd(), 0, 1));
  }

  @Test
  void findsEveryBundledOptimizer() {
    try (PluginRegistry registry = PluginRegistry.load(List.of(Optimizer.KIND), List.of())) {
      ImmutableList<PluginDescription> found = registry.list(Optimizer.KIND);
      assertEquals(
          List.of(
              "adadelta",
              "adagrad",
              "adam",
              "distsgd",
              "momentum",
              "rmsprop",
              "sgd",
              "sgdw",
              "signsgd",
              "signum"),
          found.stream().map(PluginDescription::name).toList());
    }
  }

  private static void refuses(String message, Runnable call) {
    assertEquals(message, assertThrows(IllegalArgumentException.class, call::run).getMessage());
  }
}
