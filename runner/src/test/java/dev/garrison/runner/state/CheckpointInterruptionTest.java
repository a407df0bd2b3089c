package dev.garrison.runner.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process killed at each stage of saving step 20 after step 10, as its files look then. */
class CheckpointInterruptionTest {
  private static final String OLD_INDEX = "model.ckpt-10.index";
  private static final String OLD_DATA = "model.ckpt-10.data-00000-of-00001";
  private static final String NEW_INDEX = "model.ckpt-20.index";
  private static final String NEW_DATA = "model.ckpt-20.data-00000-of-00001";
  private static final String ASIDE = ".model.ckpt-unfinished";

  @TempDir private Path root;
  private Path before;
  private Path after;
  private Path folder;

  @BeforeEach
  void saveWhole() throws IOException {
    before = root.resolve("before");
    Checkpoints.save(new CheckpointStore(before, 1, 1), 10);
    after = root.resolve("after");
    Checkpoints.save(new CheckpointStore(after, 1, 1), 20);
    folder = Files.createDirectory(root.resolve("folder"));
    put(before, OLD_INDEX, OLD_INDEX);
    put(before, OLD_DATA, OLD_DATA);
    put(before, "checkpoint", "checkpoint");
  }

  @Test
  void whileTensorFlowWrites() throws IOException {
    aside();
    Files.write(folder.resolve(ASIDE).resolve(NEW_DATA + ".tempstate123"), new byte[] {1, 2, 3});
    goesOnFrom(10);
  }

  @Test
  void beforeAnythingIsMovedIn() throws IOException {
    aside();
    put(after, NEW_DATA, ASIDE + "/" + NEW_DATA);
    put(after, NEW_INDEX, ASIDE + "/" + NEW_INDEX);
    goesOnFrom(10);
  }

  @Test
  void betweenDataAndIndex() throws IOException {
    aside();
    put(after, NEW_DATA, NEW_DATA);
    put(after, NEW_INDEX, ASIDE + "/" + NEW_INDEX);
    goesOnFrom(10);
  }

  @Test
  void afterTheIndex() throws IOException {
    aside();
    put(after, NEW_DATA, NEW_DATA);
    put(after, NEW_INDEX, NEW_INDEX);
    goesOnFrom(20);
  }

  @Test
  void beforeTheStateFileIsMovedIn() throws IOException {
    put(after, NEW_DATA, NEW_DATA);
    put(after, NEW_INDEX, NEW_INDEX);
    put(after, "checkpoint", ".checkpoint.tmp");
    goesOnFrom(20);
  }

  @Test
  void whileTheOldOneIsRemoved() throws IOException {
    put(after, NEW_DATA, NEW_DATA);
    put(after, NEW_INDEX, NEW_INDEX);
    put(after, "checkpoint", "checkpoint");
    Files.delete(folder.resolve(OLD_INDEX));
    goesOnFrom(20);
  }

  @Test
  void duringTheVeryFirstSave() throws IOException {
    for (String file : List.of(OLD_INDEX, OLD_DATA, "checkpoint")) {
      Files.delete(folder.resolve(file));
    }
    aside();
    put(after, NEW_DATA, NEW_DATA);
    put(after, NEW_INDEX, ASIDE + "/" + NEW_INDEX);
    CheckpointStore store = new CheckpointStore(folder, 1, 1);
    assertTrue(store.latest().isEmpty());
    cleansUp(store);
  }

  @Test
  void movesTheIndexOnlyAfterTheData() throws IOException {
    // The data cannot be moved here, which stops the save at that stage.
    Files.createDirectories(folder.resolve(NEW_DATA).resolve("something"));
    CheckpointStore store = new CheckpointStore(folder, 1, 1);
    assertThrows(IOException.class, () -> Checkpoints.save(store, 20));
    assertFalse(Files.exists(folder.resolve(NEW_INDEX)));
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.check(10, latest);
    }
  }

  private void goesOnFrom(long step) throws IOException {
    CheckpointStore store = new CheckpointStore(folder, 1, 1);
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.check(step, latest);
    }
    cleansUp(store);
  }

  private void cleansUp(CheckpointStore store) throws IOException {
    Checkpoints.save(store, 30);
    assertEquals(
        List.of(
            "checkpoint",
            "digests.json",
            "model.ckpt-30.data-00000-of-00001",
            "model.ckpt-30.index"),
        Checkpoints.files(folder));
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.check(30, latest);
    }
  }

  private void aside() throws IOException {
    Files.createDirectory(folder.resolve(ASIDE));
  }

  private void put(Path from, String name, String as) throws IOException {
    Files.copy(from.resolve(name), folder.resolve(as), StandardCopyOption.REPLACE_EXISTING);
  }
}
