package dev.garrison.tools.leaderboard.internal;

import dev.garrison.tools.common.TextTable;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Lays out a ranking of version 1, in percent and milliseconds. */
final class LeaderboardTable {
  private static final String NONE = "";

  private LeaderboardTable() {}

  static TextTable of(List<Standing> ranking) {
    List<String> columns = new ArrayList<>(List.of("rank", "ties", "defence", "worst", "sd"));
    columns.addAll(ranking.get(0).settings());
    columns.addAll(List.of("clean", "backdoor", "ms"));
    return new TextTable(
        columns, IntStream.range(0, ranking.size()).mapToObj(i -> row(ranking, i)).toList());
  }

  private static List<String> row(List<Standing> ranking, int index) {
    Standing row = ranking.get(index);
    List<String> cells = new ArrayList<>();
    cells.add(Integer.toString(index + 1));
    cells.add(ties(ranking, row));
    cells.add(name(row));
    cells.add(percent(row.worst()));
    cells.add(row.spread().isPresent() ? percent(row.spread().getAsDouble()) : NONE);
    row.settings().forEach(setting -> cells.add(percent(row.in(setting).worst())));
    cells.add(percent(row.clean()));
    cells.add(
        Double.isNaN(row.backdoor()) ? NONE : Long.toString(Math.round(100 * row.backdoor())));
    cells.add(millis(row));
    return cells;
  }

  static String millis(Standing row) {
    return String.format(Locale.ROOT, row.millis() < 1 ? "%.2f" : "%.1f", row.millis());
  }

  /** Returns the range of the ranks that a row ties with. */
  private static String ties(List<Standing> ranking, Standing row) {
    IntSummaryStatistics ranks =
        IntStream.rangeClosed(1, ranking.size())
            .filter(rank -> row.tiesWith(ranking.get(rank - 1)))
            .summaryStatistics();
    return ranks.getCount() > 1 ? ranks.getMin() + "–" + ranks.getMax() : NONE;
  }

  static String name(Standing row) {
    return row.mark().isEmpty() ? row.defence() : "%s (%s)".formatted(row.defence(), row.mark());
  }

  /** Returns a sentence on the place of the user's row. Either row's spread makes a tie. */
  static String verdict(List<Standing> ranking, Standing own) {
    String place =
        "%s has rank %d of %d".formatted(own.defence(), ranking.indexOf(own) + 1, ranking.size());
    List<String> tied =
        ranking.stream()
            .filter(row -> !row.isOwn() && (own.tiesWith(row) || row.tiesWith(own)))
            .map(Standing::defence)
            .toList();
    return tied.isEmpty()
        ? place + "."
        : place + ", and ties, within either row's sd, with: " + String.join("; ", tied);
  }

  /** Returns a sentence on a row's rate and worst attack in one setting. */
  static String weakness(Standing row, String setting) {
    Standing part = row.in(setting);
    return "In %s, its tuned rate is %s, and its worst attack is %s."
        .formatted(setting, part.measurements().get(0).rate(), part.worstAttack());
  }

  static String percent(double share) {
    return String.format(Locale.ROOT, "%.1f", 100 * share);
  }
}
