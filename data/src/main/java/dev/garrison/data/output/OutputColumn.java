package dev.garrison.data.output;

/** A column of a table that is written. */
public record OutputColumn(String name, Type type) {
  /** What the text of its cells stands for. */
  public enum Type {
    TEXT,
    BOOLEAN,
    LONG,
    FLOAT,
    DOUBLE
  }
}
