package dev.garrison.compare.redteam;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Numbers the remarks on attacks, so that even a narrow table can refer to them. */
record Footnotes(List<String> texts) {
  static Footnotes of(List<Row> rows) {
    return new Footnotes(rows.stream().flatMap(row -> row.remarks().stream()).distinct().toList());
  }

  /** Like {@code [1][3]}; empty for most rows. */
  String marks(Row row) {
    return row.remarks().stream().map(this::mark).collect(Collectors.joining());
  }

  Stream<String> lines() {
    return texts.stream().map(text -> mark(text) + " " + text);
  }

  private String mark(String text) {
    return "[" + (texts.indexOf(text) + 1) + "]";
  }
}
