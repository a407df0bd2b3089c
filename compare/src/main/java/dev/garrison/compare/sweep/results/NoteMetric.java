package dev.garrison.compare.sweep.results;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import dev.garrison.results.records.NoteSummary;
import dev.garrison.results.records.NoteSummary.Workers;
import dev.garrison.results.records.Point;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A metric like {@code note:trust,workers:byzantine}: the mean of what a plugin noted in a run.
 *
 * @param lastOnly whether only the last step with a value counts
 * @param sign 1 if more is better, -1 if less is, and 0 if the user has not said
 */
record NoteMetric(String name, Workers workers, boolean lastOnly, int sign) {
  static NoteMetric parse(String text) {
    List<String> words = Splitter.on(',').splitToList(text.substring(NoteSummary.PREFIX.length()));
    Workers workers = Workers.ALL;
    boolean lastOnly = false;
    int sign = 0;
    Set<String> keys = new HashSet<>();
    for (String argument : words.subList(1, words.size())) {
      switch (argument) {
        case "workers:honest" -> workers = Workers.HONEST;
        case "workers:byzantine" -> workers = Workers.BYZANTINE;
        case "steps:last" -> lastOnly = true;
        case "better:higher" -> sign = 1;
        case "better:lower" -> sign = -1;
        default -> throw malformed(text);
      }
      if (!keys.add(argument.substring(0, argument.indexOf(':')))) {
        throw malformed(text);
      }
    }
    if (words.get(0).isEmpty()) {
      throw malformed(text);
    }
    return new NoteMetric(words.get(0), workers, lastOnly, sign);
  }

  private static UserException malformed(String text) {
    return UserException.expected(
        "metric", "note:NAME[,workers:honest|byzantine][,steps:last][,better:higher|lower]", text);
  }

  Score score() {
    return new Score(
        (lastOnly ? "Final " : "Mean ") + label(),
        false,
        sign,
        cell -> this::of,
        Optional.empty(),
        false,
        Optional.of(this),
        Optional.of(ScoreCurve.smoothed(label(), this::points)));
  }

  /**
   * Returns the curves of the honest and of the Byzantine workers by these names, since one mean
   * would hide how they differ. Empty if the metric names its workers, or no run has both.
   */
  Optional<Map<String, ScoreCurve>> curvesByRole(List<Cell> cells) {
    Stream<NoteSummary> notes =
        cells.stream()
            .flatMap(cell -> cell.runs().values().stream())
            .map(run -> read(run, run.result().step()));
    if (workers != Workers.ALL
        || notes.noneMatch(note -> note.has(Workers.HONEST) && note.has(Workers.BYZANTINE))) {
      return Optional.empty();
    }
    return Optional.of(
        ImmutableMap.of(
            "honest",
            ScoreCurve.smoothed(name, this::honestPoints),
            "Byzantine",
            ScoreCurve.smoothed(
                name, (run, lastStep) -> means(read(run, lastStep), Workers.BYZANTINE))));
  }

  /** Another rule may note one number for the whole step under the same name. */
  private List<Point> honestPoints(FinishedRun run, long lastStep) {
    NoteSummary note = read(run, lastStep);
    return means(note, note.has(Workers.BYZANTINE) ? Workers.HONEST : Workers.ALL);
  }

  String label() {
    return switch (workers) {
      case ALL -> name;
      case HONEST -> name + " (honest)";
      case BYZANTINE -> name + " (Byzantine)";
    };
  }

  private double of(FinishedRun run) {
    NoteSummary note = read(run, run.result().step());
    return lastOnly ? note.last(workers) : note.mean(workers);
  }

  /**
   * Returns whether all of a cell's runs trained without this note. A failed run might have had it.
   */
  boolean isAbsentFrom(Cell cell) {
    return cell.runs().size() == cell.entries().size()
        && cell.runs().values().stream()
            .allMatch(run ->
                !run.result().diverged() && !run.skippedMostSteps() && Double.isNaN(of(run)));
  }

  private NoteSummary read(FinishedRun run, long lastStep) {
    return NoteSummary.read(run.stored().folder(), name, lastStep);
  }

  private List<Point> points(FinishedRun run, long lastStep) {
    return means(read(run, lastStep), workers);
  }

  private static List<Point> means(NoteSummary note, Workers whose) {
    return note.points(whose, DoubleSummaryStatistics::getAverage);
  }

  /**
   * Refuses a ranking without a direction, and a note that no run has once every cell has a result.
   */
  void check(OptionValues options, List<Cell> cells) {
    if (sign == 0) {
      Option.refuseAny(
          options,
          "needs to know which values of a note are good; add ,better:higher or ,better:lower to --metric",
          Query.WORST,
          Query.BEST,
          Query.BOLD);
    }
    List<FinishedRun> runs = cells.stream().flatMap(cell -> cell.runs().values().stream()).toList();
    boolean pending = runs.isEmpty() || cells.stream().anyMatch(Cell::isPending);
    if (pending || runs.stream().anyMatch(run -> !Double.isNaN(of(run)))) {
      return;
    }
    if (runs.stream().anyMatch(run -> read(run, run.result().step()).has(Workers.ALL))) {
      throw UserException.option(
          "metric",
          NoteSummary.PREFIX + name,
          "no run has it for these workers; leave out the argument workers");
    }
    throw NoteSummary.absent(
        "metric", name, runs.stream().map(run -> run.stored().folder()).toList());
  }
}
