package dev.garrison.compare.sweep.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.compare.UnevenData;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Grid;
import dev.garrison.compare.sweep.store.Manifests;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.Stage;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Choices and tables where runs collapse or diverge. The runs are made in this process. */
@Tag("gate")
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
      Stage stage = new Stage(manifests, store(), true, List.of());
      grid.cells()
          .forEach(
              cell -> grid.candidates().forEach(candidate -> stage.add(cell, candidate, 1001)));
      new SweepWorker(new StopSignal()).work(stage.order(), Integer.MAX_VALUE);
      entries.addAll(stage.entries());
    }
  }

  private String choice(boolean atBestStep) {
    return new Tuning(entries, store(), atBestStep, Optional.empty())
        .choice(entries.get(0).cell())
        .get("lr");
  }

  private SweepFile sweep() {
    return new SweepFile("", List.of(), "", "", List.of(), entries);
  }

  private String first(String query) {
    return new Query(sweep(), store(), Query.parse("--tuning " + query))
        .estimates(TextTable.Format.CSV)
        .cells()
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
    for (String metric : List.of("rmse", "r2")) {
      assertEquals("0.002", first("--best lr --metric " + metric));
      assertEquals("0.002", first("--select lr --metric " + metric));
      assertEquals("10", first("--worst lr --metric " + metric));
      assertEquals(
          "0.06",
          new Tuning(entries, store(), true, Criterion.find(metric))
              .choice(entries.get(0).cell())
              .get("lr"));
    }
    assertEquals("diverged", store().run(entries.get(0).key()).state());
    for (String metric :
        List.of(
            "last",
            "best",
            "validated",
            "validation",
            "nodes",
            "steps-to:0.5",
            "seconds-to:0.5",
            "mb-to:0.5")) {
      assertEquals(
          "--metric " + metric + ": a regression has no accuracy; use rmse, r2, loss or train-loss",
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

  @Test
  void aRareClassIsTunedAndShownByTheNamedScore() throws IOException {
    tune(
        "experiment: '%s', model: 'jvm-logistic', aggregator: median, 'nb-workers': 5, 'batch-size': 4, lr: 0.1, tune: {validation: 0.3, 'class-weights': [none, balanced]}"
            .formatted(UnevenData.rareClass(folder)));
    Function<String, String> choice =
        metric ->
            new Tuning(entries, store(), false, Criterion.find(metric))
                .choice(entries.get(0).cell())
                .get("class-weights");
    assertEquals("none", choice.apply("accuracy"));
    assertEquals("balanced", choice.apply("balanced-accuracy"));
    assertThrows(UserException.class, () -> choice.apply("recall-maybe"));
    assertThrows(UserException.class, () -> first("--metric rmse"));
    assertEquals("balanced", first("--metric recall-yes --select class-weights"));
    Query query = new Query(sweep(), store(), Query.parse("--tuning --metric balanced-accuracy"));
    assertEquals(
        List.of(
            "class-weights,seeds,mean,95% from,to,constant answer,useless",
            "none,1,0.5000,,,0.5000,1 of 1"),
        query
            .estimates(TextTable.Format.CSV)
            .cells()
            .in(TextTable.Format.CSV)
            .lines()
            .limit(2)
            .toList());
    assertTrue(query.warnings().get(0).startsWith("1 of these 2 runs ended with a useless model"));
    assertEquals("Test balanced-accuracy", query.chart("curves").title());
  }

  @Test
  void aCandidateThatSkippedMostStepsLosesEvenATie() throws IOException {
    // At this rate neither model moves, and Krum lacks the silent worker's row
    tune(
        "experiment: linreg, 'nb-workers': 5, 'nb-decl-byz-workers': 1, attack: silent, 'nb-real-byz-workers': 1, lr: 1e-20, tune: {aggregator: [krum, median]}");
    assertEquals(
        store().run(entries.get(0).key()).result().scores(),
        store().run(entries.get(1).key()).result().scores());
    assertEquals(
        "median",
        new Tuning(entries, store(), false, Optional.empty())
            .choice(entries.get(0).cell())
            .get("aggregator"));
    assertEquals("median", first("--select aggregator"));
  }
}
