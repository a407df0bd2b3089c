package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Experiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class IndependentRowsTest extends SiteTables {
  private List<String> training(SiteData data) throws IOException {
    return rows(data.read(schema()).train());
  }

  @Test
  void anAddedRowMovesNoOther() throws IOException {
    for (int size = 30; size < 40; size++) {
      List<String> before = training(IndependentRows.of(data(patients(size))));
      List<String> after = training(IndependentRows.of(data(patients(size + 1))));
      assertEquals(before, after.subList(0, before.size()));
      assertTrue(after.size() <= before.size() + 1);
    }
    assertFalse(
        training(data(patients(31), "split:random"))
            .containsAll(training(data(patients(30), "split:random"))));
  }

  @Test
  void oneCellCannotChangeWhatTheOthersMean() throws IOException {
    Path file =
        table(
            "comma.csv",
            "age;sex;ill",
            20,
            k -> (k == 0 ? "40,5" : "4" + k % 10 + ".125") + ";0;no");
    assertRefused("does not go with decimal:point", () -> training(IndependentRows.of(data(file))));
    assertRefused("decimal:auto", () -> IndependentRows.of(data(file, "decimal:auto")));
  }

  @Test
  void otherDataNeedATestPartOfTheirOwn() throws IOException {
    Path arrays = dir.resolve("all.npz");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(arrays))) {
      zip.putNextEntry(new ZipEntry("x.npy"));
    }
    Files.createDirectories(dir.resolve("train/cat"));
    Files.createDirectories(dir.resolve("val"));
    try (PluginRegistry registry = PluginRegistry.load(List.of(Experiment.KIND), List.of())) {
      SiteData images =
          new SiteData(registry, PluginSpec.of("imagenet").set("data-dir", dir.toString()));
      assertRefused("val/CLASS", () -> IndependentRows.of(images));
      Files.createDirectories(dir.resolve("val/cat"));
      assertEquals(images, IndependentRows.of(images));
      assertRefused(
          "x_test",
          () ->
              IndependentRows.of(
                  new SiteData(registry, PluginSpec.of("npz").set("file", arrays.toString()))));
      assertRefused(
          "use csv", () -> IndependentRows.of(new SiteData(registry, PluginSpec.of("digits"))));
    }
  }
}
