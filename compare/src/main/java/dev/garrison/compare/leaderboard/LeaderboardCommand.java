package dev.garrison.compare.leaderboard;

import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.experiments.datasets.SpambaseFile;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Measures what the command asks for, and sets it beside the shipped results. */
final class LeaderboardCommand {
  /** The number of rows that a user's attack meets. */
  private static final int LEADERS = 5;

  private static final String RANKING_LEGEND =
      "The column worst is the mean of the settings' accuracies under their worst attacks, in"
          + " percent, and sd is its standard deviation over the seeds. A row's ranks reach as far"
          + " as a paired test leaves open. The scores are upper bounds, since another attack may"
          + " do more harm. In a broken cell, no rate beats a constant answer. The column clean is"
          + " measured at the rates that are best without an attack.";

  private static final String CHALLENGE_LEGEND =
      "The columns standard and yours are the mean accuracies, in percent, under the worst"
          + " standard attack and under yours. Your attack wins a seed if it leaves less.";

  private final LeaderboardOptions options;
  private final PluginRegistry registry;
  private final CellStudy study;

  LeaderboardCommand(LeaderboardOptions options, PluginRegistry registry, StopSignal stop) {
    this.options = options;
    this.registry = registry;
    this.study = new CellStudy(options.processes(), stop, options.folder());
  }

  /** Ranks the user's defence, or else all bundled ones. */
  void rank(Optional<Entry> own) throws IOException {
    List<String> bundled = options.quick() ? Entry.CONTROLS : Entry.CURRENT;
    List<Entry> entries = own.map(List::of).orElseGet(() -> Entry.bundled(bundled, registry));
    Protocol protocol = protocol();
    List<CellJob> jobs = new ArrayList<>();
    for (Entry entry : entries) {
      protocol.settings().forEach(setting -> jobs.add(protocol.job(entry, setting)));
    }
    Results results = measure(jobs);

    List<String> notes = new ArrayList<>(List.of(RANKING_LEGEND));
    List<String> settings = protocol.settings().stream().map(Protocol.Setting::name).toList();
    Ranking ranking = new Ranking(settings, Standing.rank(results.measurements()));
    if (options.quick()) {
      notes.add(
          "These figures are of the quick form, and rank nothing. Leave out --quick to rank.");
    } else if (own.isEmpty()) {
      notes.add("Measured by " + results.origin() + ".");
    } else {
      Results shipped = Results.shipped();
      Standing row = new Standing(results.measurements(), true);
      ranking = Ranking.of(shipped).with(row);
      notes.add(RankingTable.verdict(ranking, row));
      row.settings().forEach(setting -> notes.add(RankingTable.weakness(row, setting)));
      notes.add("The other rows are from " + shipped.origin() + ", so times compare only roughly.");
    }
    if (own.isPresent()) {
      for (Results.Refusal refusal : results.refusals()) {
        notes.add("It refuses %s: %s".formatted(refusal.setting(), refusal.reason()));
      }
    }
    notes.add("Each attack's accuracy is in %s.".formatted(options.folder().resolve(Results.FILE)));
    print(RankingTable.of(ranking), notes);
    write(ranking);
  }

  /** Sets the user's attack against the leading defences. The quick form takes only the first. */
  void challenge(String attack) throws IOException {
    Results shipped = Results.shipped();
    List<Standing> leaders = Ranking.of(shipped).ranked().subList(0, options.quick() ? 1 : LEADERS);
    Challenge challenge = new Challenge(attack, leaders);
    Results results = measure(challenge.jobs(protocol(), registry, options.plugins()));
    if (options.quick()) {
      System.out.println(
          "The attack runs in every setting. Leave out --quick to compare it with the standard"
              + " set.");
      return;
    }
    List<Challenge.Duel> duels = challenge.duels(results.measurements());
    TextTable table = Challenge.table(duels);
    Path file = options.folder().resolve("attack.csv");
    Durable.write(file, table.in(TextTable.Format.CSV));
    print(
        table,
        List.of(
            CHALLENGE_LEGEND,
            challenge.verdict(duels),
            "The standard attacks' results are from %s.".formatted(shipped.origin()),
            "The table is in %s.".formatted(file)));
  }

  private Protocol protocol() throws IOException {
    Path spambase = SpambaseArrays.write(SpambaseFile.locate(), options.folder());
    Protocol standard = Protocol.standard(spambase);
    return options.quick() ? standard.quick() : standard;
  }

  /** Measures and stores cells. A defence that refuses all of them has a mistake in it. */
  private Results measure(List<CellJob> jobs) throws IOException {
    Results cells = study.measure(jobs);
    if (cells.measurements().isEmpty()) {
      Results.Refusal first = cells.refusals().get(0);
      throw new UserException(
          "%s, %s: %s".formatted(first.defence(), first.setting(), first.reason()));
    }
    int version = options.quick() ? 0 : Protocol.VERSION;
    Results results = Results.measuredHere(version, cells.measurements(), cells.refusals());
    results.write(options.folder());
    return results;
  }

  /** Prints a table with its notes, and keeps the runs' warnings. */
  private void print(TextTable table, List<String> notes) throws IOException {
    System.out.println(table.in(TextTable.Format.MARKDOWN));
    notes.forEach(System.out::println);
    study.warnings().writeInto(options.folder());
    if (!study.warnings().all().isEmpty()) {
      Path file = options.folder().resolve(RunWarnings.FILE);
      System.out.printf("The runs gave warnings, which are in %s.%n", file);
    }
  }

  /** Writes a ranking's table and picture. */
  private void write(Ranking ranking) throws IOException {
    Path name = options.folder().resolve(options.quick() ? "quick" : "leaderboard");
    String title = options.quick() ? "Test accuracy in the quick form, %" : "Test accuracy, %";
    new Chart(
            "Leaderboard",
            () -> LeaderboardFigure.of(ranking).draw(title),
            RankingTable.numbers(ranking))
        .write(name);
    System.out.printf("The table and its picture are %s.csv and %s.png.%n", name, name);
  }
}
