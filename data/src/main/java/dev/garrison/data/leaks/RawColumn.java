package dev.garrison.data.leaks;

import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.ListArgument;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.sparse.SparseCell;
import java.util.List;
import java.util.Set;

/**
 * A column of a {@link RawTable}.
 *
 * @param name as in the header
 * @param index of its value in a row
 * @param type of its values
 * @param words of a column of categories, by their numbers
 * @param origin of its type
 * @param namedAsCode whether its name is like {@code store_id}
 * @param placeholders the values that seem to mark a missing cell, like -9999 or the word "unknown"
 * @param texts each row's encoded cell; empty unless the column holds text
 */
public record RawColumn(
    String name,
    int index,
    Type type,
    List<String> words,
    Origin origin,
    boolean namedAsCode,
    Set<Double> placeholders,
    List<SparseCell> texts) {
  /** What a value is: a quantity, days since 1970, the number of a word, or a text's digest. */
  public enum Type {
    NUMBER,
    DATE,
    CATEGORY,
    TEXT
  }

  /** Who has decided a column's type. */
  public enum Origin {
    GUESS,
    ARGUMENT,
    SCHEMA
  }

  boolean isCategory() {
    return type == Type.CATEGORY;
  }

  boolean isNumber() {
    return type == Type.NUMBER;
  }

  ListArgument listedIn(String key) {
    return ListArgument.of(key, name);
  }

  String argument(String key) {
    return ReaderArgument.of(key, name);
  }

  @Override
  public String toString() {
    return "column " + Escape.excerpt(name);
  }
}
