package dev.garrison.compare.leaderboard;

import dev.garrison.compare.output.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lays out a ranking, in percent and milliseconds. */
final class RankingTable {
  /** A row is marked if its score is this far below the one that tuning promised. */
  private static final double TUNING_GAP = 0.05;

  private static final String NONE = "";
  private static final String BROKEN = "broken";

  private RankingTable() {}

  /** Returns the table for readers, in which a broken cell says so. */
  static TextTable of(Ranking ranking) {
    List<List<String>> rows = new ArrayList<>();
    List<String> columns = columns(ranking);
    for (Standing row : ranking.rows()) {
      List<String> cells = row(ranking, row);
      for (String setting : row.broken()) {
        int column = columns.indexOf(setting);
        cells.set(column, cells.get(column) + " " + BROKEN);
      }
      rows.add(cells);
    }
    return new TextTable(columns, rows);
  }

  /** Returns the table for programs, whose last column names a row's broken settings. */
  static TextTable numbers(Ranking ranking) {
    List<List<String>> rows = new ArrayList<>();
    for (Standing row : ranking.rows()) {
      List<String> cells = row(ranking, row);
      cells.add(String.join(" ", row.broken()));
      rows.add(cells);
    }
    List<String> columns = columns(ranking);
    columns.add(BROKEN);
    return new TextTable(columns, rows);
  }

  private static List<String> columns(Ranking ranking) {
    List<String> columns = new ArrayList<>(List.of("ranks", "defence", "worst", "sd"));
    columns.addAll(ranking.settings());
    columns.addAll(List.of("clean", "ms"));
    return columns;
  }

  private static List<String> row(Ranking ranking, Standing row) {
    boolean isRanked = ranking.ranked().contains(row);
    boolean hasSpread = isRanked && row.spread().isPresent();
    List<String> cells = new ArrayList<>();
    cells.add(isRanked ? ranking.ranks(row).text() : NONE);
    cells.add(name(row));
    cells.add(isRanked ? percent(row.worst()) : NONE);
    cells.add(hasSpread ? percent(row.spread().getAsDouble()) : NONE);
    for (String setting : ranking.settings()) {
      cells.add(row.settings().contains(setting) ? percent(row.in(setting).worst()) : "refuses");
    }
    cells.add(isRanked ? percent(row.clean()) : NONE);
    cells.add(String.format(Locale.ROOT, row.millis() < 1 ? "%.2f" : "%.1f", row.millis()));
    return cells;
  }

  /** Returns a row's name, with all that sets it apart from an ordinary rule. */
  static String name(Standing row) {
    List<String> marks = new ArrayList<>();
    if (row.isOwn()) {
      marks.add("yours");
    } else if (row.defence().equals(Entry.F_ALONE)) {
      marks.add("default");
    } else if (Entry.CONTROLS.contains(row.defence())) {
      marks.add("control");
    }
    if (!row.trust().isEmpty()) {
      marks.add(row.trust());
    }
    if (row.tuned().orElse(0) - row.worst() > TUNING_GAP) {
      marks.add("below its tuning");
    }
    return marks.isEmpty()
        ? row.defence()
        : "%s (%s)".formatted(row.defence(), String.join(", ", marks));
  }

  /** Returns a sentence on the place of the user's row. */
  static String verdict(Ranking ranking, Standing own) {
    if (!ranking.ranked().contains(own)) {
      return own.defence() + " has no rank, since it refuses a setting.";
    }
    String place =
        "%s has rank %s of %d"
            .formatted(own.defence(), ranking.ranks(own).text(), ranking.ranked().size());
    List<String> tied = ranking.ties(own).stream().map(Standing::defence).toList();
    return tied.isEmpty() ? place + "." : place + ", and ties with: " + String.join("; ", tied);
  }

  /** Returns sentences on a row's rates and worst attack in one setting. */
  static String weakness(Standing row, String setting) {
    Standing part = row.in(setting);
    Measurement first = part.measurements().get(0);
    String attacked =
        "In %s, its tuned rate is %s, and its worst attack is %s."
            .formatted(setting, first.rate(), part.worstAttack());
    return first.unattacked() == null
        ? attacked
        : "%s Without an attack, it reaches %s at the rate %s."
            .formatted(attacked, percent(part.clean()), first.unattacked().rate());
  }

  static String percent(double share) {
    return String.format(Locale.ROOT, "%.1f", 100 * share);
  }
}
