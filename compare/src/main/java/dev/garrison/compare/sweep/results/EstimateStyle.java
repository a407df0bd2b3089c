package dev.garrison.compare.sweep.results;

import dev.garrison.compare.output.TextTable;
import dev.garrison.core.OptionValues;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a mean over seeds and its spread are shown.
 *
 * @param percent whether values are multiplied by 100
 * @param isChosen whether the user gave an option of style. Otherwise a LaTeX table gains no row,
 *     since programs may parse it
 */
public record EstimateStyle(Spread spread, boolean percent, boolean isChosen) {
  /** Fractions with Student's intervals. */
  public static final EstimateStyle DEFAULT = new EstimateStyle(Spread.STUDENT, false, false);

  /** What is shown beside a mean. */
  public enum Spread {
    STUDENT,
    BOOTSTRAP,
    DEVIATION
  }

  /** {@code --percent} and {@code --spread}. */
  public static final OptionSet OPTIONS = new OptionSet();

  static final Option<Boolean> PERCENT =
      OPTIONS.flag("percent", "shares as percentages, with one decimal");
  private static final Option<String> SPREAD =
      OPTIONS
          .one(
              "spread",
              "ci|sd",
              "beside a mean, its 95% confidence interval or the seeds' standard deviation")
          .orElse("ci");

  /** Reads those options, and any {@code --bootstrap} and {@code --bold}. */
  public static EstimateStyle of(OptionValues options) {
    String name = SPREAD.get(options);
    Spread spread =
        switch (name) {
          case "ci" -> Query.BOOTSTRAP.isGiven(options) ? Spread.BOOTSTRAP : Spread.STUDENT;
          case "sd" -> Spread.DEVIATION;
          default -> throw SPREAD.expected("ci or sd", name);
        };
    if (spread == Spread.DEVIATION && Query.BOOTSTRAP.isGiven(options)) {
      throw SPREAD.refusal(name, "--bootstrap gives intervals; leave one of the two out");
    }
    return new EstimateStyle(
        spread,
        PERCENT.isGiven(options),
        Stream.of("percent", "spread", "bold").anyMatch(options::has));
  }

  Statistics.Interval interval(double... values) {
    return switch (spread) {
      case STUDENT -> Statistics.student(values);
      case BOOTSTRAP -> Statistics.bootstrap(values);
      case DEVIATION -> Statistics.deviation(values);
    };
  }

  String spreadName() {
    return spread == Spread.DEVIATION ? "standard deviation" : "95% confidence interval";
  }

  /** Formats a value. Returns an empty string for NaN. */
  public String number(double value) {
    return percent && Double.isFinite(value)
        ? String.format(Locale.ROOT, "%.1f", 100 * value)
        : TextTable.number(value);
  }

  /** Returns the headings of {@link #cells}. */
  List<String> columns(String mean) {
    return spread == Spread.DEVIATION ? List.of(mean, "sd") : List.of(mean, "95% from", "to");
  }

  /** Formats the mean and its spread in separate cells. */
  List<String> cells(double... values) {
    Statistics.Interval interval = interval(values);
    String mean = number(interval.mean());
    return spread == Spread.DEVIATION
        ? List.of(mean, number(interval.high() - interval.mean()))
        : List.of(mean, number(interval.low()), number(interval.high()));
  }

  /** Formats the mean and its spread in one cell. */
  public String brief(double... values) {
    Statistics.Interval interval = interval(values);
    String mean = number(interval.mean());
    if (Double.isNaN(interval.low())) {
      return mean;
    }
    return spread == Spread.BOOTSTRAP
        ? "%s [%s, %s]".formatted(mean, number(interval.low()), number(interval.high()))
        : mean + " ± " + number(interval.high() - interval.mean());
  }

  /** Says what the cells of {@link #brief} hold, given each one's number of seeds. May be empty. */
  public String legend(IntStream seeds) {
    IntSummaryStatistics counts = seeds.filter(count -> count > 0).summaryStatistics();
    if (counts.getMax() < 2) {
      return unit();
    }
    String range =
        counts.getMin() == counts.getMax()
            ? "" + counts.getMax()
            : counts.getMin() + " to " + counts.getMax();
    String beside = spread == Spread.BOOTSTRAP ? "[95% bootstrap interval]" : "± " + spreadName();
    return "Mean %s over %s seeds%s.".formatted(beside, range, percent ? ", in %" : "");
  }

  /** Returns the legend of a table whose headings name the spread. May be empty. */
  String unit() {
    return percent ? "Scores in %." : "";
  }

  /**
   * Returns whether a mean is printed like the best of its rivals, so that visible ties are all
   * best.
   */
  public boolean isBest(double mean, DoubleStream rivals, int sign) {
    OptionalDouble bestMerit = rivals.filter(Double::isFinite).map(rival -> sign * rival).max();
    return bestMerit.isPresent() && number(sign * bestMerit.getAsDouble()).equals(number(mean));
  }
}
