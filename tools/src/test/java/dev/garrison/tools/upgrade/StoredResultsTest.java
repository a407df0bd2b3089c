package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.contents;
import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.HashCode;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.garrison.compare.sweep.Sweep;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Outcome;
import dev.garrison.tools.plot.Plot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Finished sweeps, red teams and studies of the releases. */
class StoredResultsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "7340539/redteam",
        "977222c0/redteam",
        "92ac3638/redteam",
        "b80da6d9/redteam",
        "49a17966/redteam",
        "0532cd6c/redteam",
        "93f77dac/redteam",
        "1f7925a8/redteam",
        "14c95fac/redteam",
        "7db08ac4/redteam",
        "1c6281ef/redteam"
      })
  @Tag("gate")
  void aRedTeamRunsAgainAndKeepsTheEarlierResults(String name) throws IOException {
    StoredFolder team = StoredFolder.copy(name, folder);
    Path earlier = team.dir().resolve("earlier-1");
    Outcome outcome = team.again(0);
    assertTrue(outcome.err().contains("keeping them in " + earlier), outcome.err());
    assertTrue(outcome.lastLine().contains("runs=2/2"), outcome.out());
    assertEquals(contents(team.original()), contents(earlier));
    assertTrue(team.again(0).err().contains("all 2 runs are there already"));
    assertFalse(Files.exists(team.dir().resolve("earlier-2")));
  }

  @Test
  @Tag("gate")
  void aRedTeamOfAnEarlierStandardSetIsKept() throws IOException {
    StoredFolder team = StoredFolder.copy("14c95fac/redteam", folder);
    // The sets 1 to 3 left these two marks, and no choice of the attackers' data
    Path file = team.dir().resolve("redteam.json");
    JsonObject setting = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    setting.getAsJsonObject("common").addProperty("unclipped-attacks", "true");
    setting.getAsJsonObject("common").addProperty("equal-attackers", "true");
    setting.getAsJsonObject("common").remove("--attacker-data");
    Files.writeString(file, setting.toString());
    Map<Path, HashCode> before = contents(team.dir());

    team.again(0);
    assertEquals(before, contents(team.dir().resolve("earlier-1")));
  }

  @Test
  @Tag("gate")
  void anotherRedTeamKeepsTheEarlierResultsToo() throws IOException {
    StoredFolder team = StoredFolder.copy("977222c0/redteam", folder);
    team.again(0, "--optimizer", "adam", "--no-control");
    assertEquals(contents(team.original()), contents(team.dir().resolve("earlier-1")));
  }

  @Test
  @NeedsFonts
  void earlierResultsAreDrawnAndMixedBuildsAreNamed() throws IOException {
    Path first = StoredFolder.copy("7340539/redteam", folder).dir();
    Path second = StoredFolder.copy("977222c0/redteam", folder).dir();
    assertTrue(
        run(0, Plot.class, "redteams", first, second, "--out", folder.resolve("teams.png"))
            .err()
            .contains("different builds of Garrison"));
    Path sweep = StoredFolder.copy("977222c0/sweeps", folder).dir().resolve("grid");
    run(0, Sweep.class, "query", sweep, "--figure", "map", "--out", folder.resolve("map"));
    assertTrue(Files.readString(folder.resolve("map.csv")).contains("median"));
  }

  private static String runs(Path sweep) {
    return run(
            0,
            Sweep.class,
            "query",
            sweep,
            "--as",
            "csv",
            "--sql",
            "select folder, accuracy, loss from runs where state = 'done'")
        .out();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "977222c0/sweeps",
        "92ac3638/sweeps",
        "b80da6d9/sweeps",
        "49a17966/sweeps",
        "14c95fac/sweeps",
        "7db08ac4/sweeps",
        "1c6281ef/sweeps"
      })
  void aSweepIsQueriedAsItIs(String name) throws IOException {
    StoredFolder sweeps = StoredFolder.copy(name, folder);
    Path sweep = sweeps.dir().resolve("grid");
    String table = runs(sweep);
    assertEquals(3, table.lines().count(), table);
    for (SweepFile.Entry entry : SweepFile.read(sweep).entries()) {
      assertTrue(table.contains(entry.key() + ",0."), table);
    }
    assertEquals(contents(sweeps.original()), contents(sweeps.dir()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"977222c0/sweeps", "14c95fac/sweeps"})
  @Tag("process")
  @Tag("long") // The runs are made by a second JVM
  void aSweepRunsAgainAndTheEarlierOneCanStillBeQueried(String name) throws IOException {
    StoredFolder sweeps = StoredFolder.copy(name, folder);
    String before = runs(sweeps.dir().resolve("grid"));

    Path earlier = sweeps.dir().resolve("grid.earlier-1");
    assertTrue(sweeps.again(0).err().contains("stay available as the sweep " + earlier));
    assertEquals(before, runs(earlier));
    assertEquals(
        2, runs(sweeps.dir().resolve("grid")).lines().filter(row -> !before.contains(row)).count());
    String plan = sweeps.again(0, "--plan").out();
    assertTrue(plan.contains("2 already there") && !plan.contains("another build"), plan);
  }

  @ParameterizedTest
  @ValueSource(strings = {"7340539/study", "977222c0/study", "92ac3638/study", "b80da6d9/study"})
  void aStudyKeepsItsResult(String name) throws IOException {
    StoredFolder study = StoredFolder.copy(name, folder);
    assertEquals(1, study.again(0).result("epoch"));
    assertEquals(contents(study.original()), contents(study.dir()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "b80da6d9/merged.json",
        "93f77dac/merged.json",
        "7db08ac4/merged.json",
        "1c6281ef/merged.json",
        "93f77dac/schema.json",
        "1f7925a8/schema.json"
      })
  void aSummaryOrATableGivesTheSchemaThatItsReleaseMade(String name) throws IOException {
    StoredFolder schema = StoredFolder.copy(name, folder);
    Files.delete(schema.dir());
    schema.again(0);
    // A new schema has today's format, and today's encoding of text
    String stored = Files.readString(schema.original());
    assertEquals(
        StoredFormat.marked(stored, StoredFormat.SCHEMA.current())
            .replaceAll("(\"buckets\": \\d+)}", "$1, \"revision\": 2}"),
        Files.readString(schema.dir()));
  }

  @ParameterizedTest
  @CsvSource({"redteam, redteam.json", "study, signsgd.json", "sweeps, sweep.json"})
  void aLaterFormatIsRefusedInOneLineAndKept(String name, String file) throws IOException {
    StoredFolder stored = StoredFolder.copy("977222c0/" + name, folder);
    Path marked =
        stored
            .dir()
            .resolve(
                contents(stored.dir()).keySet().stream()
                    .filter(path -> path.endsWith(file))
                    .findFirst()
                    .orElseThrow());
    Files.writeString(marked, "{\"format\": 99}");
    Map<Path, HashCode> before = contents(stored.dir());
    String said = stored.again(2).err();
    assertTrue(said.matches("error: .*" + file + ": has format 99, .*; upgrade Garrison\n"), said);
    assertEquals(before, contents(stored.dir()));
  }
}
