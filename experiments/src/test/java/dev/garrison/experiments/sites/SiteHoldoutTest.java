package dev.garrison.experiments.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.data.splits.ValidationDraw;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.datasets.Split;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteHoldoutTest {
  @Test
  void groupsStayWhole(@TempDir Path folder) throws IOException {
    Path file =
        Files.write(
            folder.resolve("visits.csv"),
            IntStream.range(-1, 90)
                .mapToObj(k -> k < 0 ? "patient,x,y" : "p" + k / 3 + "," + k * k + "," + k % 2)
                .toList());
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Experiment.KIND, Model.KIND, Partition.KIND), List.of())) {
      Experiment table =
          Experiment.create(
              registry, PluginSpec.parse("csv,label:y,split-by:patient,file:" + file), new Seed(1));
      SiteHoldout divided =
          SiteHoldout.of(
              ImmutableList.of(new Split(table.train(), table.test(), Optional.empty())),
              0.2,
              ValidationDraw.BY_CLASS,
              new Seed(1));
      List<Long> kept = keys(divided.kept().get(0).train());
      List<Long> held = keys(divided.heldOut().get(0));
      assertTrue(Collections.disjoint(kept, held));
      assertEquals(table.train().size(), kept.size() + held.size());
    }
  }

  @Test
  void aSiteValidatesOnItsLatestTrainingRows(@TempDir Path folder) throws IOException {
    Path file =
        Files.write(
            folder.resolve("days.csv"),
            IntStream.range(-1, 25).mapToObj(k -> k < 0 ? "x,y" : k % 7 + "," + k % 2).toList());
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Experiment.KIND, Model.KIND, Partition.KIND), List.of())) {
      Experiment table =
          Experiment.create(
              registry, PluginSpec.parse("csv,label:y,split:latest,file:" + file), new Seed(1));
      Split site = new Split(table.train(), table.test(), Optional.empty());
      Dataset held =
          SiteHoldout.ofSeat(site, 0, 0.1, ValidationDraw.BY_CLASS, new Seed(1)).heldOut().get(0);
      assertEquals(
          List.of("20", "21"),
          IntStream.range(0, held.size()).mapToObj(k -> held.source(k).orElseThrow()).toList());
    }
  }

  @Test
  void aRareClassIsInBothPartsOfASite() {
    int[] classes = IntStream.range(0, 100).map(k -> k < 2 ? 1 : 0).toArray();
    Dataset rows = Dataset.of(new float[100][1], classes);
    for (int seed = 0; seed < 20; seed++) {
      SiteHoldout divided =
          SiteHoldout.ofSeat(
              new Split(rows, rows), 0, 0.1, ValidationDraw.BY_CLASS, new Seed(seed));
      Dataset held = divided.heldOut().getFirst();
      assertEquals(10, held.size());
      assertEquals(1, IntStream.range(0, 10).filter(k -> held.target(k) == 1).count());
    }
  }

  private static List<Long> keys(Dataset data) {
    return IntStream.range(0, data.size()).mapToObj(k -> data.splitKey(k).orElseThrow()).toList();
  }
}
