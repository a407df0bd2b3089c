package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.redteam.RedTeam;
import dev.garrison.compare.sweep.Sweep;
import dev.garrison.compare.sweep.grid.GridOrigin;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.runner.Main;
import dev.garrison.testing.Outcome;
import dev.garrison.tools.data.Data;
import dev.garrison.tools.detox.TinyMnist;
import dev.garrison.tools.signsgd.SignSgd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored work is known by its contents and relative place, and never by a similar name. */
class CopiedProjectTest {
  @TempDir private Path folder;

  /** A project with a finished sweep. Releases up to 0.2.0 recorded only an absolute path. */
  private Path project(boolean absoluteOnly) throws IOException {
    Path project = Files.createDirectory(folder.resolve("project"));
    Path sweep =
        Files.move(StoredFolder.copy("977222c0/sweeps", folder).dir(), project.resolve("sweeps"))
            .resolve("grid");
    Path grid = Files.writeString(project.resolve("grid.json"), "{}");
    SweepFile stored = SweepFile.read(sweep);
    new SweepFile(
            "", List.of(), "bin/sweep grid.json", grid.toString(), stored.axes(), stored.entries())
        .write(sweep, absoluteOnly ? new GridOrigin(null, null) : GridOrigin.of(sweep, grid));
    return project;
  }

  private Path copy(Path project) throws IOException {
    EarlierResults.copy(MoreFiles.listFiles(project), folder.resolve("copy"));
    return folder.resolve("copy");
  }

  private static Outcome query(int status, Path project, Object what) {
    return run(status, Sweep.class, "query", what, "--dir", project.resolve("sweeps"));
  }

  @Test
  void aMissingPathIsRefusedWithTheSweepsThatExist() throws IOException {
    Path project = project(true);
    for (String missing :
        List.of(
            project + "/sweeps/grid.earlier-1", "grid.earlier-1", "no/such/grid", "no/grid.json")) {
      assertEquals(
          "error: %s: no such file or folder; name a grid or a sweep's folder; there are: %s/sweeps/grid\n"
              .formatted(missing, project),
          query(2, project, missing).err());
    }
    String table = query(0, project, "grid").out();
    Files.delete(project.resolve("grid.json"));
    assertEquals(table, query(0, project, project.resolve("grid.json")).out());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCopyOwnsItsSweepEvenAfterAnEdit(boolean absoluteOnly) throws IOException {
    Path copy = copy(project(absoluteOnly));
    Path grid = copy.resolve("grid.json");
    FileTime later = FileTime.from(Instant.parse("2100-01-01T00:00:00Z"));
    Files.setLastModifiedTime(grid, later);
    assertFalse(query(0, copy, grid).err().contains("has changed"));
    Files.setLastModifiedTime(Files.writeString(grid, "{seeds: 2}"), later);
    assertTrue(query(0, copy, grid).err().contains("has changed"));
    Path other = Files.writeString(folder.resolve("grid.json"), "{seeds: 3}");
    assertTrue(query(2, copy, other).err().contains("has the sweep of"));
  }

  private static Outcome in(Path project, int status, Class<?> program, String words) {
    return run(
        status,
        program,
        Splitter.on(' ')
            .splitToStream(words)
            .map(word -> word.replace("@", project.toString()))
            .toArray());
  }

  @Tag("gate")
  @Test
  void aRedTeamAndARehearsalKnowTheirDataAtAnotherPath() throws IOException {
    Path project = Files.createDirectory(folder.resolve("project"));
    Files.writeString(project.resolve("t.csv"), "x,y\n" + "1,a\n2,b\n".repeat(20));
    in(project, 0, Data.class, "csv,file:@/t.csv,label:y --write-schema @/s.json");
    String sites =
        "--schema @/s.json --site-data csv,file:@/t.csv csv,file:@/t.csv --model jvm-logistic --aggregator average --nb-workers 2 --max-step 1";
    String team = sites + " --attacks none --processes 1 --report-dir @/team";
    String train = sites + " --checkpoint-dir @/run";
    in(project, 0, RedTeam.class, team);
    in(project, 0, Main.class, train);
    Path copy = copy(project);
    assertTrue(in(copy, 0, RedTeam.class, team).err().contains("are there already"));
    assertEquals(2, in(copy, 0, Main.class, train).result("step"));
    Files.writeString(copy.resolve("t.csv"), "x,y\n" + "3,a\n2,b\n".repeat(20));
    assertTrue(in(copy, 0, RedTeam.class, team).err().contains("; keeping them in "));
    assertTrue(in(copy, 2, Main.class, train).err().contains("the data: "));
  }

  @Test
  @Tag("gate")
  void aStudyKnowsItsDataAtAnotherPath() throws IOException {
    Path project = Files.createDirectory(folder.resolve("project"));
    TinyMnist.write(project, 64, 16);
    String study = "2 mnist -net torchnet --epochs 1 --keep --data-dir @ --results @/results";
    in(project, 0, SignSgd.class, study);
    assertEquals(1, in(copy(project), 0, SignSgd.class, study).result("epoch"));
  }
}
