package dev.garrison.compare.redteam;

import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * {@code comparison.json}: the red teams in a folder of Python's {@code compare}, which writes it.
 *
 * @param axes the options that have several values, as a sweep's grid names them
 */
record ComparisonFile(List<String> axes, List<Team> teams) {
  /** The key of the defence's name in a sweep's cell. */
  static final String DEFENCE = "defence";

  private static final String NAME = "comparison.json";

  /** Releases up to 0.9.0 wrote this instead. The red team of line K is in the subfolder K. */
  private static final String NAMES = "defences.txt";

  private static final StoredJson<ComparisonFile> JSON =
      new StoredJson<>(
          ComparisonFile.class, StoredFormat.COMPARISON, Json.INDENTED, "call compare again");

  /**
   * The red team of one defence at one point of the grid.
   *
   * @param point a value for each axis
   * @param tuned the values that are tried, or were chosen
   * @param tuning whether it only tries those values
   * @param folder within the comparison's
   */
  record Team(
      String defence,
      List<String> point,
      Map<String, String> tuned,
      boolean tuning,
      String folder) {}

  static boolean isIn(Path folder) {
    return Files.exists(folder.resolve(NAME)) || Files.exists(folder.resolve(NAMES));
  }

  static ComparisonFile read(Path folder) throws IOException {
    if (Files.exists(folder.resolve(NAME))) {
      return JSON.read(folder.resolve(NAME));
    }
    List<String> names = Files.readAllLines(folder.resolve(NAMES));
    return new ComparisonFile(
        List.of(),
        IntStream.range(0, names.size())
            .mapToObj(k -> new Team(names.get(k), List.of(), Map.of(), false, "" + (k + 1)))
            .toList());
  }

  /** Returns the teams that try values, or else the final ones. */
  List<Team> teams(boolean tuning) {
    return teams.stream().filter(team -> team.tuning() == tuning).toList();
  }

  /** Returns a team's defence and point as a sweep's cell. */
  Setting cell(Team team) {
    Setting cell = Setting.EMPTY.with(DEFENCE, team.defence());
    for (int k = 0; k < axes.size(); k++) {
      cell = cell.with(axes.get(k), team.point().get(k));
    }
    return cell;
  }

  /** Returns an option's name as a keyword of Python. */
  static String keyword(String option) {
    return option.replace('-', '_');
  }
}
