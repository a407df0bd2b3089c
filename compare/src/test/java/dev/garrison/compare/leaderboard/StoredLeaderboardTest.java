package dev.garrison.compare.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.ObjectArrays;
import com.google.common.io.MoreFiles;
import dev.garrison.core.OptionValues;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredLeaderboardTest {
  private static final Path RELEASES = Path.of("../tools/src/test/resources/releases");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1f7925a8/leaderboard | clipped-average,threshold:0.2; average
          14c95fac/leaderboard-1 | clipped-average,threshold:0.2; average
          14c95fac/leaderboard | clipped-average; no-twins clipped-average; average
          7db08ac4/leaderboard | clipped-average; no-twins clipped-average; average
          """)
  void resultsAreReadWholeAndRankAsUnderTheirRelease(String name, String ranking)
      throws IOException {
    Path stored = RELEASES.resolve(name);
    Results results = Results.read(stored);
    assertEquals(
        Splitter.on("; ").splitToList(ranking),
        Standing.rank(results.measurements()).stream().map(Standing::defence).toList());

    results.write(folder);
    assertEquals(-1, Files.mismatch(stored.resolve(Results.FILE), folder.resolve(Results.FILE)));
  }

  /** Returns the one line by which a measurement in the folder is refused. */
  private String refusal(String... more) throws IOException {
    List<Path> before = MoreFiles.listFiles(folder);
    String[] words =
        ObjectArrays.concat(new String[] {"--results", folder.toString()}, more, String.class);
    Outcome outcome = Outcome.of(() -> Leaderboard.run(new StopSignal(), words));
    assertEquals(2, outcome.status(), outcome.err());
    assertEquals(before, MoreFiles.listFiles(folder));
    return Iterables.getOnlyElement(outcome.err().lines().toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1f7925a8/leaderboard", "14c95fac/leaderboard-1"})
  void resultsOfVersionOneAreNeverReplaced(String name) throws IOException {
    Path stored = RELEASES.resolve(name).resolve(Results.FILE);
    Path copy = Files.copy(stored, folder.resolve(Results.FILE));
    assertTrue(refusal().endsWith("version 1, which cannot be resumed; name a new folder"));
    assertTrue(refusal("--benchmark", "2").endsWith("name a new folder"));
    assertTrue(refusal("--quick").endsWith("name a new folder"));
    assertEquals(-1, Files.mismatch(stored, copy));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tuning", "redteams"})
  void unfinishedRunsOfVersionOneAreLeftAlone(String runs) throws IOException {
    Files.createDirectory(folder.resolve(runs));
    assertTrue(refusal().contains("has runs of version 1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"format":99} | upgrade Garrison
          {"mine":1} | move it away
          [1] | move it away
          {"format":1,"measurements":[ | move it away
          """)
  void aFileThatCannotBeReadIsKept(String json, String remedy) throws IOException {
    Path file = Files.writeString(folder.resolve(Results.FILE), json);
    assertTrue(refusal().endsWith(remedy));
    assertEquals(json, Files.readString(file));
  }

  @Test
  void aFolderOfVersionTwoIsMeasuredAgainAndKeepsItsResults() throws IOException {
    Path stored = RELEASES.resolve("14c95fac/leaderboard").resolve(Results.FILE);
    Files.copy(stored, folder.resolve(Results.FILE));
    assertEquals(
        folder, LeaderboardOptions.of(OptionValues.none().with("results", folder)).folder());
    Files.writeString(folder.resolve("leaderboard.csv"), "the table");

    Results again = Results.measuredHere(Protocol.VERSION, List.of(), List.of());
    again.write(folder);
    again.write(folder);
    assertEquals(again, Results.read(folder));
    assertEquals(-1, Files.mismatch(stored, folder.resolve("earlier-1").resolve(Results.FILE)));
    assertEquals("the table", Files.readString(folder.resolve("earlier-1/leaderboard.csv")));
    assertFalse(Files.exists(folder.resolve("earlier-2")));
  }
}
