package dev.garrison.compare.redteam;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;

/** The red team's CSV tables, for other programs. Accuracies of runs have full precision. */
final class CsvTables {
  private static final String RUNS_HEADER = "attack,seed,final,best,diverged,skipped,seconds\n";
  private static final Pattern RUN =
      Pattern.compile("(.*),(-?\\d+),([^,]+),([^,]+),([01]),(\\d+),([^,]+)");

  private CsvTables() {}

  /** A line per run. */
  static String runs(List<Trial> trials) {
    return trials.stream().map(CsvTables::run).collect(Collectors.joining("", RUNS_HEADER, ""));
  }

  /** One run's line. */
  static String run(Trial trial) {
    return line(
        trial.key().attack(),
        trial.key().seed(),
        trial.last(),
        trial.best(),
        trial.diverged() ? 1 : 0,
        trial.skipped(),
        seconds(trial.seconds()));
  }

  /**
   * Reads what {@link #runs} wrote. Ignores an incomplete last line.
   *
   * @throws IllegalArgumentException if the text has another format
   */
  static ImmutableList<Trial> readRuns(String text) {
    checkArgument(
        text.startsWith(RUNS_HEADER), "expected %s on its first line", RUNS_HEADER.strip());
    return text.substring(RUNS_HEADER.length(), text.lastIndexOf('\n') + 1)
        .lines()
        .map(CsvTables::readRun)
        .collect(ImmutableList.toImmutableList());
  }

  private static Trial readRun(String line) {
    Matcher cells = RUN.matcher(line);
    checkArgument(cells.matches(), "not a run: %s", line);
    return new Trial(
        new TrialKey(unquoted(cells.group(1)), Long.parseLong(cells.group(2))),
        Double.parseDouble(cells.group(3)),
        Double.parseDouble(cells.group(4)),
        cells.group(5).equals("1"),
        Long.parseLong(cells.group(6)),
        Double.parseDouble(cells.group(7)));
  }

  /**
   * A line per attack; without standard deviation if there is only one seed. Further columns count
   * the runs that halted, and those in which no attacker acted, if there are any.
   */
  static String attacks(List<Row> rows) {
    boolean anyHalted = rows.stream().anyMatch(row -> row.halted() > 0);
    StringBuilder text =
        new StringBuilder("attack,seeds,mean,sd,worst,greatest,best,diverged,skipped,seconds");
    boolean anyIdle = rows.stream().anyMatch(row -> row.idle() > 0);
    text.append(anyHalted ? ",halted" : "").append(anyIdle ? ",idle\n" : "\n");
    for (Row row : rows) {
      List<Object> cells =
          Lists.newArrayList(
              row.attack(),
              row.counted().trials().size(),
              decimals(row.mean()),
              row.deviation().isPresent() ? decimals(row.deviation().getAsDouble()) : "",
              row.worst().last(),
              row.greatest(),
              decimals(row.best()),
              row.diverged(),
              row.skipped(),
              seconds(row.seconds()));
      if (anyHalted) {
        cells.add(row.halted());
      }
      if (anyIdle) {
        cells.add(row.idle());
      }
      text.append(line(cells.toArray()));
    }
    return text.toString();
  }

  private static String line(Object... cells) {
    return CSVFormat.RFC4180.format(cells) + "\n";
  }

  private static String decimals(double value) {
    return String.format(Locale.ROOT, "%.6f", value);
  }

  private static String seconds(double value) {
    return String.format(Locale.ROOT, "%.3f", value);
  }

  private static String unquoted(String cell) {
    return cell.startsWith("\"")
        ? cell.substring(1, cell.length() - 1).replace("\"\"", "\"")
        : cell;
  }
}
