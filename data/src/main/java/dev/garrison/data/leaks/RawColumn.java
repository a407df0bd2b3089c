package dev.garrison.data.leaks;

import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.KeyName;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.MissingValues;
import java.util.List;

/**
 * A column of a {@link RawTable}.
 *
 * @param index of its value in a row, which is a quantity, days since 1970, the number of a word,
 *     or a text's digest
 * @param texts each row's encoded cell; empty unless the column holds text
 */
public record RawColumn(Field field, int index, List<SparseCell> texts) {
  String name() {
    return field.name();
  }

  List<String> words() {
    return field.vocabulary().words();
  }

  boolean isCategory() {
    return field.kind() == Kind.CATEGORY;
  }

  boolean isNumber() {
    return field.kind() == Kind.NUMBER;
  }

  boolean namedAsCode() {
    return KeyName.of(name()).mayBeCode();
  }

  /** Returns whether a value seems to mark a missing cell, like -9999 or the word "unknown". */
  boolean isPlaceholder(double value) {
    return isCategory()
        ? !Double.isNaN(value) && MissingValues.amongNumbers(words().get((int) value))
        : field.suspects().contains(value);
  }

  /** Returns the argument {@code split-by} with this column. */
  String splitBy() {
    return ReaderArgument.of("split-by", name());
  }
}
