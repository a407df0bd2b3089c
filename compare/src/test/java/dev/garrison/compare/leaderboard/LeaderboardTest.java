package dev.garrison.compare.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.Iterables;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.experiments.datasets.SpambaseFile;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaderboardTest {
  private static final Path DATA =
      Path.of(System.getenv().getOrDefault("GARRISON_DATA_DIR", "none"));

  @TempDir private Path folder;

  private Outcome leaderboard(String options) {
    String[] words = options.replace("@", folder.toString()).split(" ");
    return Outcome.of(() -> Leaderboard.run(new StopSignal(), words));
  }

  @ParameterizedTest
  @CsvSource({
    "--plugins @, --aggregator: missing",
    "--pre-aggregators nnm, --aggregator: missing",
    "--aggregator medain, did you mean",
    "--aggregator mine, needs --plugins FOLDER",
    "--aggregator mine --plugins @, error: unknown aggregator",
    "--aggregator median --results @, is in use; name a new folder",
    "--aggregator median --processes 0, --processes",
    "--benchmark 3, only version 2 can be measured; leave out --benchmark",
    "--benchmark 1, only version 2 can be measured; leave out --benchmark",
    "--benchmark 2 --aggregator medain, did you mean",
    "--attack mine, needs --plugins FOLDER",
    "--attack rop --aggregator median, run garrison redteam",
    "--attack rop --results @, is in use; name a new folder",
    "--seeds 5, --seeds"
  })
  void aMistakeIsRefusedBeforeAnythingIsWritten(String options, String error) throws IOException {
    Files.writeString(folder.resolve("kept.txt"), "");
    Outcome outcome = leaderboard(options);
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(error), outcome.err());
    assertFalse(Files.exists(Path.of("runs")));
  }

  @Test
  void everyBundledRuleButTwoIsEntered() {
    Set<String> entered =
        Entry.CURRENT.stream()
            .map(chain -> PluginSpec.parse(Iterables.getLast(PluginSpec.splitChain(chain))).name())
            .collect(Collectors.toSet());
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      List<String> missing =
          registry.list(Aggregator.KIND).stream()
              .filter(rule -> rule.type().getName().startsWith(Aggregator.class.getPackageName()))
              .map(PluginDescription::name)
              .filter(name -> !entered.contains(name))
              .toList();
      assertEquals(List.of("decode", "smea"), missing);
    }
  }

  @Test
  void theHelpOffersNoVersion() {
    Outcome help = leaderboard("--help");
    assertTrue(help.out().contains("--aggregator"), help.out());
    assertFalse(help.out().contains("--benchmark"), help.out());
  }

  @Test
  void theShippedResultsAreThoseOfTheCurrentRowsAndOfTheManual() throws IOException {
    Results shipped = Results.shipped();
    assertEquals(StoredFormat.LEADERBOARD.current(), shipped.format());
    assertEquals(Protocol.VERSION, shipped.benchmark());
    assertEquals(Protocol.STANDARD, shipped.standard(), "other attacks need a new measurement");
    Ranking ranking = Ranking.of(shipped);
    assertEquals(
        Set.copyOf(Entry.CURRENT),
        ranking.rows().stream().map(Standing::defence).collect(Collectors.toSet()));
    String table = RankingTable.of(ranking).in(TextTable.Format.MARKDOWN);
    assertTrue(Files.readString(Path.of("../docs/leaderboard.md")).contains(table), table);
  }

  @Test
  void theShamTiesWithTheRuleBehindIt() throws IOException {
    Ranking ranking = Ranking.of(Results.shipped());
    Standing sham = Iterables.find(ranking.ranked(), row -> row.defence().equals(Entry.SHAM));
    assertTrue(
        ranking.ties(sham).stream().anyMatch(row -> row.defence().equals("clipped-average")));
  }

  /**
   * Attacks magnify another processor's rounding, so this repeats only the clean runs. They show a
   * change in the data, the training, a rule or the default.
   */
  @ParameterizedTest
  @CsvSource({"chosen by --f, table", "chosen by --f, mixed", "median, skewed", "caf, table"})
  @Tag("long")
  void theShippedResultsAreNotStale(String defence, String settingName) throws IOException {
    assumeTrue(
        Files.exists(DATA.resolve("mnist")) && Files.exists(DATA.resolve("spambase")),
        "GARRISON_DATA_DIR lacks mnist or spambase");
    Standing shipped =
        Iterables.find(
                Standing.rank(Results.shipped().measurements()),
                row -> row.defence().equals(defence))
            .in(settingName);
    Protocol protocol = Protocol.standard(SpambaseArrays.write(SpambaseFile.locate(), folder));
    Protocol.Setting setting =
        Iterables.find(protocol.settings(), each -> each.name().equals(settingName));
    List<Double> rate =
        Stream.ofNullable(shipped.measurements().get(0).unattacked())
            .map(Measurement.Unattacked::rate)
            .toList();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      CellJob job = protocol.job(Entry.bundled(defence, registry), setting, rate, List.of());
      Results repeated = new CellRuns(job, registry, new StopSignal()).measure();
      // A point allows for rounding, which can tip a rule's choices
      assertEquals(
          shipped.clean(),
          new Standing(repeated.measurements(), false).clean(),
          0.01,
          "run garrison reproduce leaderboard, and ship its results.json");
    }
  }
}
