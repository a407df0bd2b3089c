package dev.garrison.runner.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckpointDamageTest {
  private static final CheckpointName OLD = new CheckpointName(10, 0);
  private static final CheckpointName NEW = new CheckpointName(20, 0);

  @TempDir private Path folder;
  private CheckpointStore store;

  @BeforeEach
  void saveTwo() throws IOException {
    store = new CheckpointStore(folder, 2, 1);
    Checkpoints.save(store, 10);
    Checkpoints.save(store, 20);
  }

  @Test
  @Tag("gate")
  void noticesEveryFlippedByteOfTheData() throws IOException {
    byte[] good = Files.readAllBytes(NEW.data(folder));
    for (int i = 0; i < good.length; i++) {
      flip(NEW.data(folder), good, i);
      assertEquals(10, latestStep(), "byte " + i + " of the data");
    }
  }

  @Test
  @Tag("gate")
  void noticesFlippedBytesOfTheIndexThatMatter() throws IOException {
    byte[] good = Files.readAllBytes(NEW.index(folder));
    // Earlier releases' checkpoints have only TensorFlow's own checks
    Files.delete(folder.resolve("digests.json"));
    int unhurt = 0;
    int tried = 0;
    // Every third byte: enough to fall into every part.
    for (int i = 0; i < good.length; i += 3) {
      flip(NEW.index(folder), good, i);
      // Whichever step it is, its values are those that were saved.
      unhurt += latestStep() == 20 ? 1 : 0;
      tried++;
    }
    // The footer pads two short numbers to 40 bytes, and an empty block of 13 is never read.
    assertTrue(unhurt <= 53 / 3, unhurt + " of " + tried);
  }

  @Test
  void noticesFilesThatAreCut() throws IOException {
    for (Path file : List.of(NEW.data(folder), NEW.index(folder))) {
      byte[] good = Files.readAllBytes(file);
      for (int length : new int[] {0, 1, good.length / 2, good.length - 1}) {
        Files.write(file, Arrays.copyOf(good, length));
        assertEquals(10, latestStep(), file + " cut to " + length);
      }
      Files.write(file, good);
      assertEquals(20, latestStep());
    }
  }

  @Test
  void noticesMissingDataOrIndex() throws IOException {
    Files.delete(NEW.data(folder));
    assertEquals(10, latestStep());
    Files.delete(NEW.index(folder));
    assertEquals(10, latestStep());
  }

  @Test
  void noticesTheDataOfAnotherCheckpoint() throws IOException {
    Files.write(NEW.data(folder), Files.readAllBytes(OLD.data(folder)));
    assertEquals(10, latestStep());
  }

  @Test
  void saysWhatToDoWhenNoneIsGood() throws IOException {
    Files.delete(OLD.data(folder));
    flip(NEW.data(folder), Files.readAllBytes(NEW.data(folder)), 0);
    assertEquals(
        folder
            + ": none of its checkpoints can be read (model.ckpt-10, model.ckpt-20); to start from"
            + " the beginning, move their files away or name another folder",
        assertThrows(UserException.class, store::latest).getMessage());
  }

  @Test
  void goesOnFromTheGoodOneAndRemovesTheDamagedOne() throws IOException {
    flip(NEW.data(folder), Files.readAllBytes(NEW.data(folder)), 3);
    assertEquals(10, latestStep());
    Checkpoints.save(store, 20);
    assertFalse(Files.exists(NEW.index(folder)));
    assertEquals(
        List.of("model.ckpt-10.index", "model.ckpt-20-1.index"),
        CheckpointStoreTest.indices(folder));
    assertEquals(20, latestStep());
  }

  @Test
  void prefersWhatItSavedLastToTheFutureTheRunHasLeft() throws IOException {
    flip(NEW.data(folder), Files.readAllBytes(NEW.data(folder)), 3);
    Checkpoints.save(store, 15);
    assertEquals(
        List.of("model.ckpt-10.index", "model.ckpt-15.index"), CheckpointStoreTest.indices(folder));
    assertEquals(15, latestStep());
  }

  private long latestStep() throws IOException {
    try (Checkpoint latest = store.latest().orElseThrow()) {
      Checkpoints.check(latest.step(), latest);
      return latest.step();
    }
  }

  private static void flip(Path file, byte[] good, int at) throws IOException {
    byte[] bad = good.clone();
    bad[at] ^= (byte) 0xff;
    Files.write(file, bad);
  }
}
