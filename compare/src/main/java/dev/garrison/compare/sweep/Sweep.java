package dev.garrison.compare.sweep;

import dev.garrison.compare.batch.LockProbe;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.PrintWidth;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.redteam.ComparedRuns;
import dev.garrison.compare.sweep.grid.Where;
import dev.garrison.compare.sweep.results.EstimateTable;
import dev.garrison.compare.sweep.results.Query;
import dev.garrison.compare.sweep.results.SqlIndex;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.Program;
import dev.garrison.core.text.Escape;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.EndOfInput;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The program {@code bin/sweep}. */
public final class Sweep extends ConsoleProgram {
  private Sweep() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(StopSignal.install(), words));
  }

  /** Runs the whole program without ending the process; returns the exit status. */
  public static int run(StopSignal stop, String... words) throws InterruptedException {
    return Program.<InterruptedException>run(() -> perform(stop, words));
  }

  private static int perform(StopSignal stop, String... words) throws IOException {
    String verb = words.length > 0 && words[0].matches("query|work|batch") ? words[0] : "";
    Arguments arguments =
        Arguments.parse(
            SweepOptions.of(verb).options(),
            List.of("GRID"),
            Arrays.copyOfRange(words, verb.isEmpty() ? 0 : 1, words.length));
    return SweepOptions.SYNTAX.helpOr(arguments, given -> perform(verb, given, stop, words));
  }

  private static int perform(String verb, Arguments arguments, StopSignal stop, String... words)
      throws IOException {
    Path file =
        UserPath.parse(arguments.operand(0, "GRID", "name a file like examples/sweeps/first.json"));
    switch (verb) {
      case "query" -> query(arguments, file);
      case "work" -> {
        if (System.getenv(Engine.SUPERVISED) != null) {
          LockProbe.check(file);
        }
        if (SweepOptions.END_WITH_STDIN.isGiven(arguments)) {
          EndOfInput.watch(stop::ask);
        }
        CommandBatch.worker(stop)
            .work(file, SweepOptions.LIMIT.find(arguments).orElse(Integer.MAX_VALUE));
      }
      case "batch" -> {
        return new CommandBatch(file).run(arguments, stop);
      }
      default -> {
        try (SweepRun sweep =
            new SweepRun(arguments, file, "bin/sweep " + ShellWords.join(List.of(words)), stop)) {
          return sweep.run();
        }
      }
    }
    return 0;
  }

  private static void query(Arguments arguments, Path given) throws IOException {
    if (ComparedRuns.areIn(given) && !Files.exists(given.resolve(SweepFile.NAME))) {
      refuseWhatRedTeamsLack(arguments);
      boolean onlyWorst = Where.OPTION.get(arguments).contains(ComparedRuns.UNDER_WORST);
      query(arguments, given, ComparedRuns.asSweep(given, onlyWorst), new RunStore(given));
    } else {
      Path folder = SweepLookup.folder(arguments, given);
      query(arguments, folder, SweepFile.read(folder), RunStore.beside(folder));
    }
  }

  private static void refuseWhatRedTeamsLack(Arguments arguments) {
    String reason =
        "a red team keeps only its runs' evaluations and notes; ask for a score, or run a sweep";
    SweepOptions.SQL.refuseIfGiven(arguments, reason);
    String metric = Query.METRIC.find(arguments).orElse("");
    if (metric.matches("train-loss|taken|nodes|(step|rule)-ms|(seconds|mb)-to:.*")) {
      throw Query.METRIC.refusal(metric, reason);
    }
  }

  private static void query(Arguments arguments, Path folder, SweepFile sweep, RunStore store)
      throws IOException {
    TextTable.Format format = SweepOptions.AS.get(arguments);
    if (SweepOptions.SQL.isGiven(arguments)) {
      Option.refuseOthers(
          arguments,
          "does not go with --sql; leave one of the two out",
          SweepOptions.SQL,
          SweepOptions.AS,
          SweepOptions.DIR,
          SweepOptions.QUICK);
      System.out.print(SqlIndex.select(sweep, store, SweepOptions.SQL.get(arguments)).in(format));
      return;
    }
    if (!SweepOptions.FIGURE.isGiven(arguments)) {
      Option.refuseAny(arguments, "goes with --figure KIND", SweepOptions.OUT, PrintWidth.OPTION);
    }
    if (!SweepOptions.FIGURE.find(arguments).equals(Optional.of("curves"))) {
      SweepOptions.AGAINST.refuseIfGiven(arguments, "goes with --figure curves");
    }
    Optional<PrintWidth> width = PrintWidth.OPTION.find(arguments);
    Query query = new Query(sweep, store, arguments);
    List<String> against = SweepOptions.AGAINST.get(arguments);
    Optional<Chart> chart =
        SweepOptions.FIGURE
            .find(arguments)
            .map(kind -> against.isEmpty() ? query.chart(kind) : query.curvesAgainst(against));
    print(query, format);
    if (chart.isPresent()) {
      String typed = SweepOptions.OUT.find(arguments).orElse(SweepOptions.FIGURE.get(arguments));
      String option = SweepOptions.OUT.name();
      Path name = OptionValues.path(option, typed.replaceFirst("\\.(png|svg|pdf|csv)$", ""));
      Chart.checkPlace(
          option, name, new CommandInputs().addWithNamed(folder.resolve(SweepFile.NAME)));
      chart.get().write(name, width);
      System.err.println("wrote " + name + ".png, .svg, .pdf, .csv");
    }
  }

  static void print(Query query, TextTable.Format format) {
    EstimateTable table = query.estimates(format);

    query.warnings().forEach(warning -> System.err.println("warn: " + warning));
    boolean forPeople = format == TextTable.Format.TEXT || format == TextTable.Format.MARKDOWN;
    String title =
        format == TextTable.Format.MARKDOWN ? Escape.markdown(query.title()) : query.title();
    System.out.print(forPeople ? title + ":\n\n" + table.in(format) + "\n" : table.in(format));
    if (forPeople) {
      query.note().ifPresent(note -> System.out.println(note + "\n"));
    }
    if (table.legend().isEmpty()) {
      return;
    }
    if (forPeople) {
      System.out.println(table.legend() + "\n");
    } else {
      System.err.println(table.legend());
    }
  }
}
