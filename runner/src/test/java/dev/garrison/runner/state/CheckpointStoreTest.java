package dev.garrison.runner.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.experiments.Parameters;
import dev.garrison.runner.optimizers.Adam;
import dev.garrison.runner.optimizers.ServerGraph;
import dev.garrison.runner.optimizers.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointStoreTest {
  @TempDir private Path folder;

  @Test
  void givesBackWhatItWasGivenToTheBit() throws IOException {
    Checkpoints.save(store(2), 30);
    try (Checkpoint latest = store(2).latest().orElseThrow()) {
      Checkpoints.check(30, latest);
    }
  }

  @Test
  void findsNothingInAFolderThatIsEmptyOrNotThere() throws IOException {
    assertTrue(store(1).latest().isEmpty());
    assertTrue(new CheckpointStore(folder.resolve("none/yet"), 1, 1).latest().isEmpty());
  }

  @Test
  void makesItsFolder() throws IOException {
    CheckpointStore store = new CheckpointStore(folder.resolve("new/one"), 1, 1);
    Checkpoints.save(store, 1);
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.check(1, latest);
    }
  }

  @Test
  void keepsTheLastFewInOrderOfSteps() throws IOException {
    CheckpointStore store = store(2);
    for (long step : new long[] {0, 9, 10, 100}) {
      Checkpoints.save(store, step);
    }
    assertEquals(
        List.of(
            "checkpoint",
            "digests.json",
            "model.ckpt-10.data-00000-of-00001",
            "model.ckpt-10.index",
            "model.ckpt-100.data-00000-of-00001",
            "model.ckpt-100.index"),
        Checkpoints.files(folder));
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.check(100, latest);
    }
  }

  @Test
  void readsTheNewestOfAnyStepBesideTheWriter() throws IOException {
    CheckpointStore reader = store(1);
    assertEquals(Set.of(), new CheckpointStore(folder.resolve("none"), 1, 1).steps());
    CheckpointStore writer = store(3);
    Checkpoints.save(writer, 9);
    Checkpoints.save(writer, 10);
    try (Checkpoint other = Checkpoint.builder(10, "other").build()) {
      writer.save(other);
    }
    assertEquals(List.of(9L, 10L), reader.steps().asList());
    try (Checkpoint first = reader.read(9).orElseThrow();
        Checkpoint newest = reader.read(10).orElseThrow()) {
      Checkpoints.check(9, first);
      assertEquals("other", newest.run());
    }
    // As if the writer had removed it since the reader saw it
    assertTrue(reader.read(8).isEmpty());
    Files.write(folder.resolve("model.ckpt-9.data-00000-of-00001"), new byte[1]);
    assertTrue(reader.read(9).isEmpty());
  }

  @Test
  void theModelHasItsRunningAverages() {
    try (Checkpoint checkpoint = Checkpoints.of(1);
        Parameters model = checkpoint.model()) {
      assertTrue(model.state().isEmpty());
    }
    try (Checkpoint checkpoint =
            Checkpoint.builder(1, "run")
                .put("parameters", new float[] {1})
                .put("model-state/averages", new float[] {2, 3})
                .build();
        Parameters model = checkpoint.model()) {
      Checkpoints.assertBits(new float[] {1}, model);
      Checkpoints.assertBits(new float[] {2, 3}, model.state().orElseThrow());
    }
  }

  @Test
  void namesTheLatestTheWayTensorFlowDoes() throws IOException {
    CheckpointStore store = store(2);
    Checkpoints.save(store, 1);
    Checkpoints.save(store, 2);
    assertEquals(
        """
        model_checkpoint_path: "model.ckpt-2"
        all_model_checkpoint_paths: "model.ckpt-1"
        all_model_checkpoint_paths: "model.ckpt-2"
        """,
        Files.readString(folder.resolve("checkpoint")));
  }

  @Test
  void neverOverwritesACheckpointOfTheSameStep() throws IOException {
    CheckpointStore store = store(2);
    Checkpoints.save(store, 5);
    try (Checkpoint other = Checkpoint.builder(5, "other").build()) {
      store.save(other);
    }
    assertEquals(List.of("model.ckpt-5-1.index", "model.ckpt-5.index"), indices(folder));
    try (Checkpoint latest = store.latest().orElseThrow()) {
      assertEquals("other", latest.run());
    }
    Checkpoints.save(store, 5);
    assertEquals(List.of("model.ckpt-5-1.index", "model.ckpt-5-2.index"), indices(folder));
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.check(5, latest);
    }
  }

  @Test
  void holdsNoVectorsEmptyVectorsAndEmptyText() throws IOException {
    CheckpointStore store = store(1);
    try (Checkpoint none = Checkpoint.builder(1, "").build()) {
      store.save(none);
    }
    try (Checkpoint latest = store.latest().orElseThrow()) {
      assertEquals("", latest.run());
      assertEquals(Map.of(), latest.vectors());
    }
    try (Checkpoint empty = Checkpoint.builder(2, "run").put("a/b/c", new float[0]).build()) {
      store.save(empty);
    }
    try (Checkpoint latest = store.latest().orElseThrow()) {
      assertEquals(List.of("a/b/c"), latest.vectors().keySet().asList());
      assertEquals(0, latest.vectors().get("a/b/c").dimension());
    }
  }

  @Test
  void holdsAMillionValues() throws IOException {
    float[] values = new float[1_000_003];
    Random random = new Random(7);
    for (int i = 0; i < values.length; i++) {
      values[i] = random.nextFloat();
    }
    CheckpointStore store = store(1);
    try (Checkpoint large = Checkpoint.builder(1, "run").put("parameters", values).build()) {
      store.save(large);
    }
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.assertBits(values, latest.vectors().get("parameters"));
    }
  }

  @Test
  void resumesAServerGraphToTheBit() throws IOException {
    float[] gradient = {1, -2, 3};
    CheckpointStore store = store(1);
    try (ServerGraph first =
            new ServerGraph(new Adam(0.9, 0.999, 1e-3f, 0, OptionalInt.empty()), 3, 1);
        ServerGraph second =
            new ServerGraph(new Adam(0.9, 0.999, 1e-3f, 0, OptionalInt.empty()), 3, 1)) {
      first.initialize(new float[] {4, 5, 6});
      first.apply(gradient, 0.1f, 1).close();
      try (Snapshot snapshot = first.snapshot()) {
        Checkpoint.Builder builder =
            Checkpoint.builder(1, "run").put("parameters", snapshot.parameters());
        snapshot.slots().forEach((name, slot) -> builder.put("optimizer/" + name, slot));
        try (Checkpoint saved = builder.build()) {
          store.save(saved);
        }
      }
      try (Checkpoint latest = store.latest().orElseThrow()) {
        second.restore(latest.vectors().get("parameters"), latest.under("optimizer"));
      }
      try (Parameters expected = first.apply(gradient, 0.1f, 2);
          Parameters actual = second.apply(gradient, 0.1f, 2)) {
        float[] values = new float[3];
        expected.copyTo(values);
        Checkpoints.assertBits(values, actual);
      }
    }
  }

  @Test
  void handsArraysBackByTheRestOfTheirNames() throws IOException {
    CheckpointStore store = store(1);
    try (Checkpoint saved =
        Checkpoint.builder(1, "run")
            .put("rule/center", new float[] {1, 2})
            .put("rule/deep/name", new float[] {3})
            .put("ruler", new float[] {9})
            .build()) {
      store.save(saved);
    }
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Map<String, float[]> state = latest.arraysUnder("rule");
      assertEquals(List.of("center", "deep/name"), List.copyOf(state.keySet()));
      assertArrayEquals(new float[] {1, 2}, state.get("center"));
      assertArrayEquals(new float[] {3}, state.get("deep/name"));
    }
  }

  @Test
  void leavesAloneWhatIsNotItsOwn() throws IOException {
    Files.writeString(folder.resolve("metrics.csv"), "x");
    Files.writeString(folder.resolve("model.ckpt-7.meta"), "x");
    Checkpoints.save(store(1), 8);
    assertTrue(Files.exists(folder.resolve("metrics.csv")));
    assertTrue(Files.exists(folder.resolve("model.ckpt-7.meta")));
  }

  @Test
  void saysWhenItCannotWrite() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "x");
    CheckpointStore store = new CheckpointStore(file, 1, 1);
    assertThrows(IOException.class, () -> Checkpoints.save(store, 1));
  }

  @Test
  void saysOfAFullDiskThatItIsFull() {
    assertEquals(
        "No space left on device",
        CheckpointStore.reason(
            new RuntimeException(
                "run/.x/model.ckpt-3.data-00000-of-00001.tempstate77; No space left on device\n"
                    + "\t [[{{node Save}}]]\nHint: If you want to see a list of allocated tensors")));
    assertEquals("boom", CheckpointStore.reason(new RuntimeException("boom")));
  }

  @Test
  void refusesWhatItCannotHold() {
    assertEquals(
        "checkpoint: a vector cannot be called \"global_step\"", refusal(1, "global_step"));
    assertEquals("checkpoint: a vector cannot be called \"\"", refusal(1, ""));
    assertEquals("checkpoint: needs step >= 0, got -1", refusal(-1, "parameters"));
    assertEquals(
        "checkpoints: keeps at least 1, got 0",
        assertThrows(IllegalArgumentException.class, () -> store(0)).getMessage());
  }

  static List<String> indices(Path folder) throws IOException {
    return Checkpoints.files(folder).stream().filter(name -> name.endsWith(".index")).toList();
  }

  private CheckpointStore store(int keep) {
    return new CheckpointStore(folder, keep, 1);
  }

  private static String refusal(long step, String name) {
    Checkpoint.Builder builder = Checkpoint.builder(step, "run").put(name, new float[1]);
    return assertThrows(IllegalArgumentException.class, builder::build).getMessage();
  }

  @Test
  void aFailedWriteKeepsTheEarlierCheckpointAndLeavesNothing() throws IOException {
    CheckpointStore store = store(1);
    Checkpoints.save(store, 1);
    List<String> before = Checkpoints.files(folder);
    Checkpoint closed = Checkpoints.of(2);
    closed.close();
    String message = assertThrows(IOException.class, () -> store.save(closed)).getMessage();
    assertTrue(message.contains("model.ckpt-2 cannot be written"), message);
    assertEquals(before, Checkpoints.files(folder));
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.check(1, latest);
    }
  }
}
