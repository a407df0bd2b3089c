package dev.garrison.compare.leaderboard;

import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.output.Chart;
import dev.garrison.compare.output.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Prints what a command has found, and writes it into its folder. */
record LeaderboardOutput(LeaderboardOptions options, RunWarnings warnings) {
  static final String QUICK_NOTE =
      "These figures are of the quick form, and rank nothing. Leave out --quick to rank.";

  /** Returns the note on where the rows beside a user's were measured. */
  static String originNote(Results shipped) {
    return "The other rows are from " + shipped.origin() + ", so times compare only roughly.";
  }

  /** Prints a table with its notes, and keeps the runs' warnings. */
  void print(TextTable table, List<String> notes) throws IOException {
    System.out.println(table.in(TextTable.Format.MARKDOWN));
    notes.forEach(System.out::println);
    warnings.writeInto(options.folder());
    if (!warnings.all().isEmpty()) {
      Path file = options.folder().resolve(RunWarnings.FILE);
      System.out.printf("The runs gave warnings, which are in %s.%n", file);
    }
  }

  /** Writes a ranking's table and picture. */
  void write(TextTable table, LeaderboardFigure figure) throws IOException {
    Path name = options.folder().resolve(options.quick() ? "quick" : "leaderboard");
    String title = options.quick() ? "Test accuracy in the quick form, %" : "Test accuracy, %";
    new Chart("Leaderboard", () -> figure.draw(title), table).write(name);
    System.out.printf("The table and its picture are %s.csv and %s.png.%n", name, name);
  }
}
