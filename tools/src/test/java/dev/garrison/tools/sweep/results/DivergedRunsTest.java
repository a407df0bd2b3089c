package dev.garrison.tools.sweep.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.tools.sweep.grid.Grid;
import dev.garrison.tools.sweep.store.Manifests;
import dev.garrison.tools.sweep.store.RunStore;
import dev.garrison.tools.sweep.store.Stage;
import dev.garrison.tools.sweep.store.SweepFile;
import dev.garrison.tools.sweep.store.SweepWorker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Choices and tables where runs collapse or diverge. The runs are made in this process. */
class DivergedRunsTest {
  private static final String LINREG = "experiment: linreg, aggregator: average, 'nb-workers': 3, ";
  @TempDir private Path folder;
  private final List<SweepFile.Entry> entries = new ArrayList<>();

  private RunStore store() {
    return new RunStore(folder.resolve("store"));
  }

  private void tune(String json) throws IOException {
    Grid grid =
        Grid.read(
            Files.writeString(folder.resolve("grid.json"), "{'max-step': 60, " + json + "}"),
            false,
            false);
    try (Manifests manifests = new Manifests(OptionValues.none())) {
      Stage stage = new Stage(manifests, store(), true);
      grid.cells()
          .forEach(
              cell -> grid.candidates().forEach(candidate -> stage.add(cell, candidate, 1001)));
      new SweepWorker(new StopSignal()).work(stage.order(), Integer.MAX_VALUE);
      entries.addAll(stage.entries());
    }
  }

  private String choice(boolean atBestStep) {
    return new Tuning(entries, store(), atBestStep).choice(entries.get(0).cell()).get("lr");
  }

  private SweepFile sweep() {
    return new SweepFile("", List.of(), "", "", List.of(), entries);
  }

  private String first(String query) {
    return new Query(sweep(), store(), Query.parse("--tuning " + query))
        .table()
        .rows()
        .get(0)
        .get(0);
  }

  @Test
  void aRegressionIsChosenByItsFinalLossAndHasNoAccuracy() throws IOException {
    tune(LINREG + "tune: {lr: [10, 0.06, 0.002]}");
    assertEquals("0.002", choice(false));
    assertEquals("0.06", choice(true));
    assertEquals("0.002", first("--select lr"));
    assertEquals("diverged", store().run(entries.get(0).key()).state());
    for (String metric :
        List.of("last", "best", "validated", "validation", "nodes", "steps-to:0.5", "mb-to:0.5")) {
      assertEquals(
          "--metric " + metric + ": a regression has no accuracy; use loss or train-loss",
          assertThrows(UserException.class, () -> first("--best lr --metric " + metric))
              .getMessage());
    }
    assertEquals(
        List.of(List.of("0")),
        SqlIndex.select(sweep(), store(), "select count(accuracy) from runs").rows());
  }

  @Test
  @Tag("long")
  void aCandidateThatDivergesLateLosesAlsoWhereOneAttackBreaksAll() throws IOException {
    tune(
        "experiment: 'digits,model:jvm-logistic', aggregator: average, 'nb-workers': 3, f: 1, attack: [none, nan], tune: {lr: ['milestones,initial-rate:0.5,steps:50,decay-rate:1e38', '0.02']}");
    assertEquals("0.02", choice(false));
    entries.removeIf(entry -> entry.cell().get("attack").equals("nan"));
    assertEquals("0.02", choice(false));
  }
}
