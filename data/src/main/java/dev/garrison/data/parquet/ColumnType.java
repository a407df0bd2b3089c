package dev.garrison.data.parquet;

/** What a Parquet file says that a column holds. */
public enum ColumnType {
  NUMBER,
  DATE,
  /** Strings, booleans, times of day, and the categories of pandas. */
  TEXT,
  /** Only nulls, or a partition's value, which is part of a folder's name. */
  UNKNOWN,
  /** Lists, maps, structs and geometries, which are not read. */
  NESTED
}
