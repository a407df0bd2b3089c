package dev.garrison.compare.sweep.results;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.Doubles;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.results.figures.FigureFile;
import dev.garrison.runner.pages.Html;
import dev.garrison.runner.pages.RunPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The page and the usual figures of a sweep, finished or not. One thread. */
public final class SweepReport {
  /** Larger figures cannot be read; a query draws a part. */
  private static final int MOST_ROWS = 100;

  private static final int MOST_PANELS = 24;
  private final Path folder;
  private final SweepFile sweep;
  private final RunStore store;
  private final Answer answer;
  private final List<String> warnings;

  /**
   * Reads the runs.
   *
   * @param metric a name for {@code --metric}; empty for the usual one
   */
  public SweepReport(Path folder, SweepFile sweep, Optional<String> metric) {
    this.folder = folder;
    this.sweep = sweep;
    this.store = RunStore.beside(folder);
    OptionValues options =
        metric.map(name -> OptionValues.none().with("metric", name)).orElse(OptionValues.none());
    Query query =
        new Query(
            sweep,
            store,
            sweep.entries().stream().allMatch(SweepFile.Entry::tuning)
                ? options.with("tuning", List.of())
                : options);
    this.answer = query.answer();
    this.warnings = query.warnings();
  }

  /** The page with only its first figure, which is quick to make. */
  public Html live() {
    Html page = head();
    try {
      charts().values().stream()
          .findFirst()
          .ifPresent(chart -> page.figure(chart.title(), FigureFile.svg("map", chart.figure())));
    } catch (UserException e) {
      page.paragraph(Html.text(e.getMessage()));
    }
    cells(page);
    return page;
  }

  /** Writes the figures and the page. Where Java cannot draw, it writes their numbers and warns. */
  public void write() throws IOException {
    Html page = head();
    Map<String, Chart> charts = charts();
    List<String> problems = new ArrayList<>();
    for (String name : List.of("map", "worst-of", "best-of", "breakdown", "curves")) {
      Path file = folder.resolve(name);
      for (String ending : Chart.ENDINGS) {
        Files.deleteIfExists(Path.of(file + "." + ending));
      }
      if (charts.containsKey(name)) {
        try {
          charts.get(name).write(file);
          page.figure(charts.get(name).title(), Files.readAllBytes(Path.of(file + ".svg")));
          page.paragraph(
              Chart.ENDINGS.stream()
                  .map(ending -> Html.link(name + "." + ending, name + "." + ending))
                  .reduce(Html.Part::and)
                  .orElseThrow());
        } catch (UserException e) {
          problems.add(e.getMessage());
        }
      }
    }
    problems.stream().limit(1).forEach(problem -> System.err.println("warn: " + problem));
    if (rows(answer) > MOST_PANELS) {
      page.paragraph(
          Html.text(
              "The grid is too large for some figures. garrison sweep query --where draws a part."));
    }
    cells(page);
    Durable.write(folder.resolve(RunPage.FILE), page.toString());
  }

  private Map<String, Chart> charts() {
    Map<String, Chart> charts = new LinkedHashMap<>();
    map(charts, "map", answer);
    Answer worst = answer;
    boolean isRanked = answer.score().sign() != 0;
    if (isRanked && answer.axes().contains("attack") && answer.axes().size() > 1) {
      worst = answer.worst("attack");
      map(charts, "worst-of", worst);
    }
    if (isRanked && worst.axes().contains("aggregator") && worst.axes().size() > 1) {
      map(charts, "best-of", worst.best("aggregator"));
    }
    String f = Query.usualColumns(worst);
    if (f.endsWith("byz-workers") && Charts.isNumeric(worst, f) && rows(worst) <= MOST_PANELS) {
      charts.put("breakdown", Charts.breakdown(worst, f));
    }
    if (answer.score().curve().isPresent() && rows(answer) <= MOST_PANELS) {
      charts.put("curves", Charts.curves(answer, Query.usualColumns(answer)));
    }
    return charts;
  }

  private static void map(Map<String, Chart> charts, String name, Answer of) {
    if (rows(of) <= MOST_ROWS) {
      charts.put(name, Charts.map(of, Query.usualColumns(of)));
    }
  }

  private static int rows(Answer of) {
    return of.by(of.others(Query.usualColumns(of))).size();
  }

  /** How many runs are done, and how long they took. */
  public String progress() {
    List<StoredRun> runs =
        sweep.entries().stream()
            .map(SweepFile.Entry::key)
            .filter(key -> !key.isEmpty())
            .distinct()
            .map(store::run)
            .toList();
    DoubleSummaryStatistics done =
        runs.stream()
            .filter(StoredRun::isDone)
            .mapToDouble(run -> run.result().seconds())
            .summaryStatistics();
    return "%d of %d runs are done; their times add up to %s"
        .formatted(done.getCount(), runs.size(), Html.duration(done.getSum()));
  }

  /** Reads what the runs have warned of, also those that an earlier command made. */
  public List<RunWarnings.Warning> runWarnings() {
    RunWarnings all = new RunWarnings();
    Set<String> read = new HashSet<>();
    for (SweepFile.Entry entry : sweep.entries()) {
      if (!entry.key().isEmpty() && read.add(entry.key())) {
        all.addLog(name(entry), store.run(entry.key()));
      }
    }
    return all.all();
  }

  private String name(SweepFile.Entry entry) {
    return Stream.of(
            entry.tuning() ? "tuning" : "",
            entry.cell().only(sweep.axes()).toString(),
            entry.tuned().toString(),
            "seed " + entry.seed())
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  private Html head() {
    Html page = new Html(sweep.title());
    page.paragraph(
        Html.text(
            progress()
                + ". A run that diverged has the worst possible score from then on, such as accuracy 0."
                + answer.constantNote()));
    warnings.forEach(warning -> page.paragraph(Html.text("Warning: " + warning + ".")));
    runWarnings()
        .forEach(warning -> page.paragraph(Html.text("Warning: " + warning.sentence() + ".")));
    page.paragraph(Html.command(sweep.command()));
    sweep.notes().forEach(note -> page.paragraph(Html.text(note)));
    return page;
  }

  private void cells(Html page) {
    TextTable table = Tables.list(answer).withoutEmpty(Tables.INTERVAL);
    List<List<Html.Part>> rows = new ArrayList<>();
    Criterion metric =
        answer
            .score()
            .metric()
            .filter(one -> !one.equals(Criterion.LOSS))
            .orElse(Criterion.ACCURACY);
    // A heading names its score if that is not the table's
    String of = answer.score().metric().equals(Optional.of(metric)) ? "" : metric + ", ";
    Map<String, Score> beside =
        Maps.filterValues(
            ImmutableMap.of(
                of + "last",
                Score.named("last:" + metric),
                of + "best step",
                Score.named("best:" + metric),
                of + "validation's step",
                Score.named("validated:" + metric)),
            score ->
                !score.title().equals(answer.title())
                    && answer.lines().stream()
                        .anyMatch(line -> !mean(score, line.cell()).isEmpty()));
    List<Score> scores = List.copyOf(beside.values());
    for (Answer.Line line : answer.lines()) {
      Cell cell = line.cell();
      List<Html.Part> row = new ArrayList<>();
      Tables.row(table.rows().get(rows.size()), scores.stream().map(score -> mean(score, cell)))
          .forEach(text -> row.add(Html.text(text)));
      SweepFile.Entry first = cell.entries().get(0);
      row.add(
          cell.isPossible()
              ? cell.entries().stream().map(this::link).reduce(Html.Part::and).orElseThrow()
              : Html.text(""));
      row.add(
          cell.isPossible()
              ? Html.folded("show", Html.command(store.run(first.key()).manifest().command()))
              : Html.folded("why not", Html.code(first.obstacle())));
      rows.add(row);
    }
    page.table(
        answer.title(),
        Tables.row(
            table.columns(),
            Stream.concat(beside.keySet().stream(), Stream.of("runs by seed", "command"))),
        rows);
  }

  private static String mean(Score score, Cell cell) {
    return TextTable.number(Statistics.mean(Doubles.toArray(score.of(cell).values())));
  }

  private Html.Part link(SweepFile.Entry entry) {
    String state = store.run(entry.key()).state();
    String text = entry.seed() + (state.equals("done") ? "" : " (" + state + ")");
    return state.equals("waiting")
        ? Html.text(text)
        : Html.link(
            text,
            "../%s/%s/%s"
                .formatted(
                    RunStore.NAME,
                    entry.key(),
                    state.equals("failed") ? StoredRun.LOG : RunPage.FILE));
  }
}
