package dev.garrison.runner.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.primitives.Floats;
import dev.garrison.core.state.State;
import dev.garrison.runner.notes.ResetWarning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointValuesTest {
  private static final List<ResetWarning> RESETS =
      List.of(ResetWarning.of(4, "site Zürich"), ResetWarning.of(1L << 40, "workers 0, 1"));

  @TempDir private Path folder;

  private Checkpoint stored(State state) throws IOException {
    CheckpointStore store = new CheckpointStore(folder, 1, 1);
    try (Checkpoint checkpoint = Checkpoint.builder(5, "{}").putAll(state).build()) {
      store.save(checkpoint);
    }
    return store.latest().orElseThrow();
  }

  @Test
  void valuesAreStoredApartFromVectors() throws IOException {
    State state =
        new State()
            .putVector("rule/row", new float[] {1, 2})
            .putValue("resets/" + ResetWarning.NAME, RESETS.toArray(ResetWarning[]::new));

    try (Checkpoint checkpoint = stored(state)) {
      assertEquals(Set.of("rule/row"), checkpoint.vectors().keySet());
      assertArrayEquals(new float[] {1, 2}, checkpoint.stateUnder("rule").vector("row"));
      assertEquals(RESETS, ResetWarning.in(checkpoint.stateUnder(ResetWarning.PART)));
      // A user's trainer restores its parts from these arrays
      assertEquals(RESETS, ResetWarning.in(State.fromArrays(checkpoint.arraysUnder("resets"))));
    }
  }

  @Test
  void warningsWithAFloatForEachCharacterMigrate() throws IOException {
    String text = RESETS.getFirst().text() + "\n" + RESETS.getLast().text();
    float[] characters = Floats.toArray(text.chars().boxed().toList());

    try (Checkpoint checkpoint = stored(new State().putVector("resets/warnings", characters))) {
      assertEquals(RESETS, ResetWarning.in(checkpoint.stateUnder(ResetWarning.PART)));
    }
  }
}
