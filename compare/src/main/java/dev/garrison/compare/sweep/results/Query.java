package dev.garrison.compare.sweep.results;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.TextTable;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.grid.Where;
import dev.garrison.compare.sweep.store.RunStore;
import dev.garrison.compare.sweep.store.SweepFile;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.scores.Scores;
import dev.garrison.results.votes.VoteScores;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One question to a sweep's results. One thread. */
public final class Query {
  private static final int ENOUGH_FOR_BOOTSTRAP = 10;

  /** The options of a query. */
  public static final OptionSet OPTIONS = new OptionSet();

  public static final Option<String> METRIC =
      OPTIONS.one(
          "metric",
          "NAME",
          Score.NAMES
              + "; default last. When running: the score for tuning, the report, and tables that name none");
  static final Option<List<String>> WORST =
      OPTIONS.many("worst", "AXIS", "keep the worst along an axis, like attack");
  private static final Option<List<String>> SELECT =
      OPTIONS.many("select", "AXIS", "then keep the best on the validation examples");
  static final Option<List<String>> BEST =
      OPTIONS.many("best", "AXIS", "then keep the best by the metric itself, which flatters");
  private static final Option<String> COLUMNS =
      OPTIONS.one("columns", "AXIS", "a column for each value; in curves, a line");
  private static final Option<List<String>> COMPARE =
      OPTIONS.many("compare", "AXIS A B", "paired tests of two values over equal seeds");
  static final Option<Boolean> BOOTSTRAP =
      OPTIONS.flag("bootstrap", "BCa intervals in place of Student's t; for ten seeds or more");
  static final Option<String> BOLD =
      OPTIONS
          .with(EstimateStyle.OPTIONS)
          .one("bold", "AXIS", "the best cells along an axis in bold, like aggregator");
  static final Option<Boolean> TUNING =
      OPTIONS.flag("tuning", "the runs of the tuning stage in place of the final ones");

  private final OptionValues options;
  private final List<Cell> cells;
  private final Set<String> keys = new LinkedHashSet<>();
  private final Answer answer;
  private final Set<Setting> bold;

  /** The options in a line of a grid's {@code tables}. */
  public static OptionValues parse(String line) {
    OptionSet set = new OptionSet().with(Where.OPTION).with(OPTIONS);
    return Arguments.parse(
        set.options(),
        Splitter.on(' ').omitEmptyStrings().splitToList(line).toArray(String[]::new));
  }

  /**
   * Reads the runs.
   *
   * @throws UserException for a mistake in the options
   */
  public Query(SweepFile sweep, RunStore store, OptionValues options) {
    this.options = options;
    boolean tuning = TUNING.isGiven(options);
    cells = Cell.of(sweep.entries().stream().filter(entry -> entry.tuning() == tuning), store);
    if (cells.isEmpty()) {
      throw TUNING.refusal(
          tuning
              ? "the grid has no \"tune\"; leave it out"
              : "the sweep has only tuning runs so far; give this option");
    }
    keys.addAll(sweep.axes());
    if (tuning) {
      cells.forEach(cell -> keys.addAll(cell.tuned().values().keySet()));
    }
    List<String> axes = List.copyOf(keys);
    cells.forEach(cell -> keys.addAll(cell.setting().values().keySet()));
    Set<Setting> kept =
        Set.copyOf(
            Where.filter(cells.stream().map(Cell::setting).toList(), Where.OPTION.get(options)));
    cells.removeIf(cell -> !kept.contains(cell.setting()));
    Optional<Score> recorded = METRIC.find(options).flatMap(name -> Score.recorded(name, cells));
    Optional<Criterion> chooser = recorded.isPresent() ? Optional.empty() : chooser(options);
    Score score = score(recorded, chooser);
    List<Cell> scored = new ArrayList<>(cells);
    score.note().ifPresent(note -> scored.removeIf(note::isAbsentFrom));
    Answer all =
        Answer.of(
            scored,
            axes.stream()
                .filter(key ->
                    cells.stream().map(cell -> cell.setting().get(key)).distinct().count() > 1)
                .toList(),
            score,
            EstimateStyle.of(options),
            reportsBestStep(options),
            chooser);
    for (String axis : WORST.get(options)) {
      all = all.worst(reducible("worst", axis, all));
    }
    for (String axis : SELECT.get(options)) {
      all = all.select(reducible("select", axis, all));
    }
    for (String axis : BEST.get(options)) {
      all = all.best(reducible("best", axis, all));
    }
    answer = all;
    columns();
    bold = winners();
    if (COMPARE.isGiven(options)) {
      compared();
    }
  }

  /** Whether a query is about each cell's best step, so that choices among cells must be too. */
  public static boolean reportsBestStep(OptionValues options) {
    return METRIC.find(options).orElse("").matches("(best|validated|validation)(:.+)?");
  }

  /** The model's score that a query names; empty for the default, or for a cost like a time. */
  public static Optional<Criterion> metric(OptionValues options) {
    return METRIC.find(options).map(Score::named).flatMap(Score::metric);
  }

  /**
   * The score by which a query has cells chosen. It is empty for the released names, under which a
   * classification is chosen by its accuracy and a regression by its loss.
   */
  public static Optional<Criterion> chooser(OptionValues options) {
    return metric(options)
        .filter(metric -> !METRIC.get(options).matches("last|best|validated|validation|loss"));
  }

  /** Refuses a query about accuracies, for runs that are regressions. */
  public static void refuseAccuracies(OptionValues options) {
    String name = METRIC.find(options).orElse("");
    if (name.matches("last|best|validated|validation|nodes|(steps|seconds|mb)-to:.*")) {
      throw METRIC.refusal(name, "a regression has no accuracy; use rmse, r2, loss or train-loss");
    }
  }

  private Score score(Optional<Score> recorded, Optional<Criterion> chooser) {
    boolean regression =
        cells.stream().anyMatch(cell -> cell.has(EvaluationLine.LOSS))
            && cells.stream().noneMatch(cell -> cell.has(EvaluationLine.ACCURACY));
    // In a grid with both kinds of task, the classifications may just not be done yet
    if (regression && cells.stream().noneMatch(Cell::isPending)) {
      refuseAccuracies(options);
    }
    String name = METRIC.find(options).orElse(regression ? "loss" : "last");
    boolean validates = name.matches("validat(ed|ion)(:.+)?") || SELECT.isGiven(options);
    if (validates
        && cells.stream()
            .map(cell -> cell.entries().get(0))
            .noneMatch(entry -> entry.cell().with(entry.tuned()).isValidated())) {
      throw UserException.option(
          SELECT.isGiven(options) ? "select" : "metric",
          "the runs have no validation examples; add \"validation\": 0.1 to the grid");
    }
    if (name.equals(EvaluationLine.ATTACK_SUCCESS) && !Cell.mayHave(cells, name)) {
      throw METRIC.refusal(
          name, "no run has it; add a targeted attack or \"measure-attack\" to the grid");
    }
    if (name.equals(VoteScores.CEILING) && !Cell.mayHave(cells, name)) {
      throw METRIC.refusal(
          name, "no run has it; add \"trainer\": \"ensemble\" and \"measure-attack\" to the grid");
    }
    for (String prefix : validates ? List.of("", EvaluationLine.VALIDATION) : List.of("")) {
      chooser.ifPresent(metric -> Cell.require(cells, prefix, metric));
    }
    if (name.equals(Scores.EPSILON) && !Cell.mayHave(cells, name)) {
      throw METRIC.refusal(name, "no run has it; add \"privacy\" to the grid");
    }
    Score score = recorded.orElseGet(() -> Score.named(name));
    if (recorded.isPresent() && score.sign() == 0) {
      String reason = "needs to know which values are good; give --metric max:%s or min:%1$s";
      Option.refuseAny(options, reason.formatted(name), WORST, BEST, BOLD);
    }
    score.note().ifPresent(note -> note.check(options, cells));
    if (EstimateStyle.PERCENT.isGiven(options) && !score.share() && score.note().isEmpty()) {
      throw EstimateStyle.PERCENT.refusal(
          "the metric %s is not a share; leave it out".formatted(name));
    }
    return score;
  }

  private Set<Setting> winners() {
    if (BOLD.isGiven(options) && COMPARE.isGiven(options)) {
      throw BOLD.refusal("does not go with --compare; leave one of the two out");
    }
    return BOLD.find(options)
        .map(name -> answer.winners(reducible("bold", name, answer)))
        .orElse(Set.of());
  }

  /** An axis, or a key with a single value. One that follows another axis would reduce nothing. */
  private String reducible(String option, String name, Answer from) {
    return Where.key(
        option,
        name,
        Sets.filter(keys, key -> from.axes().contains(key) || from.values(key).size() == 1));
  }

  Answer answer() {
    return answer;
  }

  /** What the numbers are. */
  public String title() {
    return answer.title()
        + (Where.OPTION.isGiven(options)
            ? " (" + String.join(", ", Where.OPTION.get(options)) + ")"
            : "");
  }

  /** A sentence on the constant answer, if the table has no column for it. */
  public Optional<String> note() {
    String note = COLUMNS.isGiven(options) ? answer.constantNote().strip() : "";
    return note.isEmpty() ? Optional.empty() : Optional.of(note);
  }

  /** Ways in which the numbers may mislead. */
  public List<String> warnings() {
    int seeds = answer.lines().stream().mapToInt(line -> line.values().size()).max().orElse(0);
    List<String> warnings = new ArrayList<>();
    if (BOOTSTRAP.isGiven(options) && seeds < ENOUGH_FOR_BOOTSTRAP) {
      warnings.add("--bootstrap: its intervals are too narrow for %d seeds".formatted(seeds));
    }
    if (COMPARE.isGiven(options)) {
      SeedTables.tooFewForTests(seeds).ifPresent(warnings::add);
    }
    long useless = answer.lines().stream().mapToLong(line -> line.cell().useless()).sum();
    if (useless > 0) {
      warnings.add(
          "%d of these %d runs ended with a useless model, which does not clearly beat a constant answer"
              .formatted(
                  useless,
                  answer.lines().stream().mapToInt(line -> line.cell().runs().size()).sum()));
    }
    return warnings;
  }

  /**
   * Returns the table, with its legend and its bold cells. CSV is for programs, and has the same
   * columns for any number of seeds.
   */
  public EstimateTable estimates(TextTable.Format format) {
    EstimateStyle style = answer.style();
    EstimateTable table;
    if (COMPARE.isGiven(options)) {
      List<String> words = COMPARE.get(options);
      TextTable tests = Tables.comparison(answer, compared(), words.get(1), words.get(2));
      table = new EstimateTable(tests, style, style.unit(), (row, column) -> false);
    } else if (COLUMNS.isGiven(options)) {
      return Tables.pivot(answer, columns(), bold);
    } else {
      table = Tables.list(answer, bold);
    }
    List<String> estimate = style.columns("mean");
    if (format == TextTable.Format.CSV) {
      return table;
    }
    EstimateTable shown = table.withoutEmpty(estimate.subList(1, estimate.size()));
    return format == TextTable.Format.LATEX ? shown.withRemarksAsFootnotes() : shown;
  }

  private String compared() {
    List<String> words = COMPARE.get(options);
    if (words.size() != 3 || COLUMNS.isGiven(options)) {
      throw COMPARE.expected(
          "an axis and two of its values, without --columns", String.join(" ", words));
    }
    String axis = Where.key("compare", words.get(0), answer.axes());
    for (String value : words.subList(1, 3)) {
      if (!answer.values(axis).contains(value)) {
        throw COMPARE.expected("two of " + String.join(" ", answer.values(axis)), value);
      }
    }
    return axis;
  }

  private String columns() {
    return COLUMNS
        .find(options)
        .map(name -> reducible("columns", name, answer))
        .orElseGet(() -> usualColumns(answer));
  }

  static String usualColumns(Answer answer) {
    return usualAxis(answer.axes(), "aggregator");
  }

  private static String usualAxis(List<String> axes, String otherwise) {
    return Stream.of("attack", "nb-decl-byz-workers", "nb-real-byz-workers")
        .filter(axes::contains)
        .findFirst()
        .orElse(Iterables.getLast(axes, otherwise));
  }

  private Chart curves() {
    String name = METRIC.find(options).orElse("last");
    if (answer.score().curve().isEmpty()) {
      throw METRIC.refusal(name, "a run has only one value of it; take --figure map or breakdown");
    }
    Chart chart = Charts.curves(answer, columns());
    if (chart.numbers().rows().isEmpty()) {
      throw METRIC.refusal(
          name, "none of these runs has a curve of it; take other runs, or another score");
    }
    return chart;
  }

  /** Draws the score along some axes, with a line for each value of the columns' axis. */
  public Chart curvesAgainst(List<String> names) {
    List<String> axes =
        names.stream().map(name -> Where.key("against", name, answer.axes())).distinct().toList();
    String lines = COLUMNS.isGiven(options) ? columns() : usualLines(axes);
    if (COLUMNS.isGiven(options) && axes.contains(lines)) {
      throw COLUMNS.refusal(lines, "is among --against; name the axis of the lines");
    }
    if (answer.lines().stream().noneMatch(line -> Double.isFinite(line.mean()))) {
      throw METRIC.refusal(
          "none of these runs has a finite value; take other runs, or another score");
    }
    return AxisCurves.of(answer.titled(title()), lines, axes);
  }

  /** Without a further axis, a key that has one value gives a single line. */
  private String usualLines(List<String> against) {
    List<String> others = answer.axes().stream().filter(axis -> !against.contains(axis)).toList();
    return usualAxis(others, against.contains("aggregator") ? "" : "aggregator");
  }

  /** A figure: map, curves or breakdown. */
  public Chart chart(String kind) {
    return switch (kind) {
      case "map" -> Charts.map(answer.titled(title()), columns());
      case "curves" -> curves();
      case "breakdown" -> Charts.breakdown(answer, columns());
      default -> throw UserException.expected("figure", "map, curves or breakdown", kind);
    };
  }
}
