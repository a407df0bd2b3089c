package dev.garrison.tools.data;

import com.google.common.base.Strings;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.ColumnLine;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A table's schema as text for a terminal, a line per column. */
final class ColumnsDescription {
  private ColumnsDescription() {}

  /**
   * @param width of the terminal in characters; longer lines are cut
   */
  static String of(TableInputs table, Label label, int width) {
    List<ColumnLine> lines = new ArrayList<>();
    lines.add(new ColumnLine("column", "kind", "inputs", "values"));
    lines.addAll(ColumnLine.of(table, label));
    int room =
        Math.min(
            lines.stream().mapToInt(line -> line.name().length()).max().orElseThrow(), width / 3);
    return lines.stream()
        .map(line ->
            "%s  %-8s  %6s  %s"
                .formatted(
                    Strings.padEnd(cut(line.name(), room), room, ' '),
                    line.kind(),
                    line.inputs(),
                    line.details()))
        .map(line -> cut(line.stripTrailing(), width) + "\n")
        .collect(Collectors.joining());
  }

  /** A user's text on one line of at most that many characters. */
  static String cut(String text, int room) {
    String line = Escape.oneLine(text);
    return line.length() > room ? line.substring(0, room - 1) + "~" : line;
  }
}
