package dev.garrison.results.suspects;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A row of {@code workers.csv}.
 *
 * @param cells by column, in the file's order
 */
public record WorkerRow(Map<String, String> cells) {
  private static final Splitter COMMAS = Splitter.on(',');

  static List<WorkerRow> read(Path file) throws IOException {
    List<String> lines = Files.readAllLines(file);
    List<WorkerRow> rows = new ArrayList<>();
    for (int line = 1; line < lines.size(); line++) {
      Map<String, String> cells = new LinkedHashMap<>();
      Streams.forEachPair(
          COMMAS.splitToStream(lines.get(0)), COMMAS.splitToStream(lines.get(line)), cells::put);
      rows.add(new WorkerRow(cells));
    }
    return rows;
  }

  public int id() {
    return Integer.parseInt(cells.get("worker"));
  }

  /** The value of a column; 0 if the run has no such column. */
  public long count(String column) {
    return Long.parseLong(cells.getOrDefault(column, "0"));
  }
}
