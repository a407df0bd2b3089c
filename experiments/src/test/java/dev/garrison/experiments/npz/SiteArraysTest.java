package dev.garrison.experiments.npz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.objectives.Objective;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.SiteData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteArraysTest {
  @TempDir private Path dir;

  private Split read(int features, byte[] labels) throws IOException {
    byte[] x = Npys.floats("2, " + features, new double[2 * features]);
    Path file = Npys.zip(dir.resolve("site.npz"), x, labels, x, labels);
    Schema schema =
        new Schema(
            new ArrayInputs(ImmutableList.of(2)),
            new Label.Classes("label", ImmutableList.of("-1", "5", "7")));
    try (PluginRegistry registry =
        PluginRegistry.load(
            List.of(Experiment.KIND, Model.KIND, Partition.KIND, Objective.KIND), List.of())) {
      return new SiteData(registry, PluginSpec.of("npz").set("file", file.toString()))
          .read(Files.writeString(dir.resolve("schema.json"), schema.toJson()));
    }
  }

  @Test
  void aSiteWithOneClassGetsTheSchemasNumberForIt() throws IOException {
    for (byte[] labels :
        List.of(
            Npys.floats("2,", 7, 7),
            Npys.floats("2, 3", 0, 0, 1, 0, 0, 1),
            Npys.array("|S1", false, "2,", "77".getBytes(UTF_8)))) {
      Dataset train = read(2, labels).train();
      assertEquals(3, train.shape().classes());
      assertEquals(2, train.target(1));
    }
  }

  @Test
  void anotherClassOrShapeIsRefused() {
    assertTrue(
        assertThrows(UserException.class, () -> read(2, Npys.floats("2,", 5, 2)))
            .getMessage()
            .contains("\"2\" is not a class of the schema"));
    assertTrue(
        assertThrows(UserException.class, () -> read(3, Npys.floats("2,", 5, 7)))
            .getMessage()
            .contains("expected inputs [2] and 3 classes, got [3]"));
  }

  @Test
  void vectorsAreScaledByDefaultAndASiteScalesThemByThatSchema() throws IOException {
    byte[] x = Npys.floats("2, 2", 20, 30_000, 60, 90_000);
    byte[] y = Npys.floats("2,", 0.5, 2.5);
    Path file = Npys.zip(dir.resolve("raw.npz"), x, y, x, y);
    PluginSpec data = PluginSpec.of("npz").set("file", file.toString());
    try (PluginRegistry registry =
        PluginRegistry.load(
            List.of(Experiment.KIND, Model.KIND, Partition.KIND, Objective.KIND), List.of())) {
      Experiment pooled = Experiment.create(registry, data, new Seed(0));
      Path schema = Files.writeString(dir.resolve("schema.json"), pooled.schema().toJson());
      for (Dataset train :
          List.of(pooled.train(), new SiteData(registry, data).read(schema).train())) {
        Batch example = new Batch(train.shape(), 1);
        train.read(1, example, 0);
        assertArrayEquals(new float[] {1, 1}, example.inputs());
        assertEquals(1, train.target(1));
      }
    }
  }
}
