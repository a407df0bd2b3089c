package dev.garrison.data.tables.reading;

import com.google.common.hash.Hashing;
import java.util.Optional;

/** Hashes rows, or their groups, for a split. Stored runs depend on these hashes. */
public final class SplitKeys {
  private final ColumnNames names;
  private final ColumnNames written;
  private final Optional<Integer> group;
  private boolean allowsBlanks;

  public SplitKeys(TableFile file, Fields fields, Optional<String> column) {
    names = file.names();
    written = file.writtenNames();
    group = column.map(name -> position(file, fields, name));
  }

  /** Of the column that {@code split-by} names. */
  public static int position(TableFile file, Fields fields, String column) {
    int position = file.names().resolve("split-by", column);
    if (position == fields.label().position()) {
      throw file.notes().refusal(fields.label() + " is the label; give split-by another column");
    }
    return position;
  }

  /** Makes a row without a key a group of its own. */
  public void allowBlanks() {
    allowsBlanks = true;
  }

  /** A row's hash does not depend on the order of named columns, a nameless index or a mapping. */
  public long of(Row row) throws Mistake {
    if (group.isPresent() && !(allowsBlanks && MissingValues.amongWords(row.cell(group.get())))) {
      String cell = row.cell(group.get());
      if (cell.isEmpty()) {
        throw new Mistake(
            row,
            () ->
                "column %s: is empty, but split-by needs each row's group; fill it in"
                    .formatted(names.get(group.get())));
      }
      return hash("", cell);
    }
    long sum = 0;
    for (int k = 0; k < names.size(); k++) {
      if (!names.hasHeader() || !written.isNameless(k)) {
        sum += hash(written.get(k), row.hashed(k));
      }
    }
    return sum;
  }

  static long hash(String name, String cell) {
    return Hashing.murmur3_128().hashUnencodedChars(name + '\0' + Words.same(cell)).asLong();
  }
}
