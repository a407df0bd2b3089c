package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.Lists;
import dev.garrison.core.UserException;
import dev.garrison.results.figures.HeatMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {
  @TempDir private Path root;

  private Path report(String folder, double clean, double attacked) throws IOException {
    Path dir = Files.createDirectories(root.resolve(folder));
    Files.writeString(
        dir.resolve(Report.RUNS),
        CsvTables.runs(
            List.of(
                new Trial(new TrialKey("little", 1), attacked, 1, false, 0, 1),
                new Trial(new TrialKey("none", 1), clean, 1, false, 0, 1))));
    return dir;
  }

  @Test
  void settingsStandSideBySideAndDefencesKeepTheirOrder() throws IOException {
    HeatMap map =
        Comparison.byParent(
            List.of(
                report("b/x", 0.5, 0.4),
                report("a/y", 0.9, 0.8),
                report("a/x", 0.3, 0.2).resolve(".")),
            List.of("median", "krum", "median"));
    assertEquals(List.of("b: none", "b: little", "a: none", "a: little"), map.columns());
    assertEquals(
        List.of("median[50, 40, 30, 20]", "krum[–, –, 90, 80]"),
        Lists.transform(
            map.rows(), row -> row.name() + Lists.transform(row.cells(), HeatMap.Cell::text)));
  }

  @Test
  void aBackdoorThatSucceedsDarkensItsCellWhateverTheAccuracy() throws IOException {
    List<Path> folders = List.of(report("iid/average", 0.9, 0.875), report("iid/krum", 0.9, 0.875));
    double[] successes = {0.75, 0.0625};
    for (int i = 0; i < successes.length; i++) {
      Trial attacked = new Trial(new TrialKey("little", 1), 0.875, 1, false, 0, 1);
      DetailsFile.write(
          folders.get(i), List.of(attacked.with(new Detail(successes[i], 0, List.of()))));
    }
    assertEquals(
        List.of(new HeatMap.Cell("88/75", 25), new HeatMap.Cell("88/6", 87.5)),
        Lists.transform(
            Comparison.byParent(folders, List.of("average", "krum")).rows(),
            row -> row.cells().get(1)));
  }

  @Test
  void anAttackThatNoReportOfASettingHasGetsNoColumnThere() throws IOException {
    Path clean = Files.createDirectories(root.resolve("b/x"));
    Files.writeString(
        clean.resolve(Report.RUNS),
        CsvTables.runs(List.of(new Trial(new TrialKey("none", 1), 1, 1, false, 0, 1))));
    assertEquals(
        List.of("a: none", "a: little", "b: none"),
        Comparison.byParent(List.of(report("a/x", 1, 1), clean), List.of("x", "x")).columns());
  }

  @Test
  void noReportHidesAnother() throws IOException {
    List<Path> folders = List.of(report("old/iid/krum", 1, 1), report("new/iid/krum", 0, 0));
    assertEquals(
        "--by-parent: two reports are called iid/krum; tell them apart with --labels",
        assertThrows(
                UserException.class, () -> Comparison.byParent(folders, List.of("krum", "krum")))
            .getMessage());
  }
}
