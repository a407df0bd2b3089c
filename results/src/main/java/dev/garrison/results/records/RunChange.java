package dev.garrison.results.records;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.gson.JsonObject;
import dev.garrison.core.files.Json;
import java.util.List;

/**
 * A step at which a run was resumed with other settings. Immutable.
 *
 * @param step updates made before the change
 * @param what a line for each change: the option and both values
 */
public record RunChange(long step, List<String> what) {
  private static final int MOST_LINES = 5;
  private static final int LONGEST_LINE = 100;

  /**
   * The changes of a run, by increasing steps.
   *
   * @param run the content of {@code run.json}; that of an earlier version has no changes
   */
  public static ImmutableList<RunChange> all(JsonObject run) {
    return run.has("changes")
        ? ImmutableList.copyOf(Json.parse(run.get("changes"), RunChange[].class))
        : ImmutableList.of();
  }

  /**
   * The note on the change below a figure, limited in the number and length of its lines.
   *
   * @param run subject of the sentence, like {@code The run}
   */
  public ImmutableList<String> note(String run) {
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    lines.add("%s changed after step %d (dashed line):".formatted(run, step));
    int shown = what.size() > MOST_LINES ? MOST_LINES - 1 : what.size();
    what.stream()
        .limit(shown)
        .map(line -> Ascii.truncate(line, LONGEST_LINE, "…"))
        .forEach(lines::add);
    if (shown < what.size()) {
      lines.add("and %d more, see changes in run.json".formatted(what.size() - shown));
    }
    return lines.build();
  }
}
