package dev.garrison.data.tables.reading;

import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Numbers the sources of one file's rows, and lets the reader look ahead. Not thread-safe. */
public final class FileSources {
  private final BiMap<String, Integer> numbers = HashBiMap.create();
  private Optional<Integer> column = Optional.empty();
  private Optional<Supplier<TableFile>> secondPass = Optional.empty();
  private Set<String> excluded = Set.of();
  private boolean known;

  /** Takes each row's source from the column at a position. */
  void readFrom(int position) {
    column = Optional.of(position);
    known = true;
  }

  /** States that the rows arrive with their sources, as in a sample of shards. */
  public void readFromRows() {
    known = true;
  }

  /** Returns whether the file is read source by source. */
  public boolean areKnown() {
    return known;
  }

  /** Returns the row with its source. In a row of the wrong width, cells may have shifted. */
  Row attach(Row row, int width) {
    return column.isPresent() && row.width() == width ? row.from(row.cell(column.get())) : row;
  }

  /** Hides some sources from {@link #lookAhead}. */
  void exclude(Set<String> sources) {
    excluded = sources;
  }

  /** Gives {@link #lookAhead} a way to open the file again. */
  void reopenWith(Supplier<TableFile> opener) {
    secondPass = Optional.of(opener);
  }

  boolean canReopen() {
    return secondPass.isPresent();
  }

  /** Visits all rows of a file without consuming them, or only the first rows of a pipe. */
  void lookAhead(TableFile file, Consumer<Row> visitor) {
    int width = file.names().size();
    Consumer<Row> wanted =
        read -> {
          Row row = attach(read, width);
          if (row.width() == width && !excluded.contains(row.source())) {
            number(row);
            visitor.accept(row);
          }
        };
    if (secondPass.isEmpty()) {
      file.sample().forEach(wanted);
      return;
    }
    try (TableFile again = secondPass.get().get()) {
      again.rows().forEach(wanted);
    }
  }

  /** Returns the number of a row's source. A new source gets the next one. */
  public int number(Row row) {
    return numbers.computeIfAbsent(row.source(), _ -> numbers.size());
  }

  String name(int number) {
    return numbers.inverse().get(number);
  }

  /** Returns how many sources have a number. */
  public int count() {
    return numbers.size();
  }
}
