package dev.garrison.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.objectives.Objective;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data on a node's disk that change while the node lives. */
class ExperimentCacheTest {
  private static final Seed SEED = new Seed(1);

  @TempDir private Path folder;

  private final PluginRegistry registry =
      PluginRegistry.load(
          List.of(Experiment.KIND, Model.KIND, Partition.KIND, Objective.KIND), List.of());
  private final ExperimentCache workshops = new ExperimentCache(registry);

  @AfterEach
  void close() {
    workshops.close();
    registry.close();
  }

  /** Four files of ten images each, all their pixels the same. */
  private void writeMnist(int pixel) throws IOException {
    byte[] images = new byte[16 + 10 * 28 * 28];
    Arrays.fill(images, (byte) pixel);
    ByteBuffer.wrap(images).putInt(0x803).putInt(10).putInt(28).putInt(28);
    byte[] labels = ByteBuffer.allocate(18).putInt(0x801).putInt(10).array();
    for (String part : List.of("train", "t10k")) {
      Files.write(folder.resolve(part + "-images-idx3-ubyte"), images);
      Files.write(folder.resolve(part + "-labels-idx1-ubyte"), labels);
    }
  }

  /** Files that begin as JPEG images do. */
  private void writeImage(String name) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, new byte[] {(byte) 0xff, (byte) 0xd8, (byte) 0xff, 0});
  }

  private PluginSpec experiment(String name) {
    return new PluginSpec(
        name, ImmutableMap.of("data-dir", folder.toString(), "model", "logistic"));
  }

  /** What a parameter server with the files as they are now asks for. */
  private LoadedExperiment.Need need(PluginSpec experiment) {
    DataFingerprint data = Experiment.create(registry, experiment, SEED).fingerprint();
    return new LoadedExperiment.Need(
        experiment, data, SEED, ReplicaOptions.defaults(), OneDnn.ALWAYS, false);
  }

  private LoadedExperiment takeAndGive(LoadedExperiment.Need need) {
    LoadedExperiment workshop = workshops.take(need, ModelFile.HERE, type -> {});
    workshops.give(workshop);
    return workshop;
  }

  @Test
  void dataThatHaveNotChangedStayLoaded() throws IOException {
    writeMnist(7);
    LoadedExperiment.Need need = need(experiment("mnist"));
    assertSame(takeAndGive(need), takeAndGive(need));
  }

  @Test
  void filesThatWereReplacedAreReadAgain() throws IOException {
    writeMnist(7);
    LoadedExperiment before = takeAndGive(need(experiment("mnist")));
    writeMnist(8);
    LoadedExperiment.Need need = need(experiment("mnist"));
    LoadedExperiment after = takeAndGive(need);
    assertNotSame(before, after);
    assertEquals(need.data(), after.experiment().fingerprint());
  }

  @Test
  void otherDataAreRefusedUntilTheyAreRepaired() throws IOException {
    writeMnist(7);
    LoadedExperiment.Need need = need(experiment("mnist"));
    writeMnist(8);
    UserException e =
        assertThrows(UserException.class, () -> workshops.take(need, ModelFile.HERE, type -> {}));
    assertEquals(
        "mnist has other data: as many training examples with the same targets, but not the same"
            + " examples",
        e.getMessage());
    writeMnist(7);
    assertEquals(need.data(), takeAndGive(need).experiment().fingerprint());
  }

  @Test
  void imagesThatAreGoneAreNoticed() throws IOException {
    for (String name : List.of("train/a/1.jpg", "train/a/2.jpg", "train/b/1.jpg")) {
      writeImage(name);
    }
    writeImage("val/a/1.jpg");
    LoadedExperiment.Need need = need(experiment("imagenet"));
    takeAndGive(need);
    Files.delete(folder.resolve("train/a/2.jpg"));
    UserException e =
        assertThrows(UserException.class, () -> workshops.take(need, ModelFile.HERE, type -> {}));
    assertEquals(
        "imagenet has other data: 2 training examples here, 3 at the parameter server",
        e.getMessage());
    writeImage("train/a/2.jpg");
    takeAndGive(need);
  }
}
