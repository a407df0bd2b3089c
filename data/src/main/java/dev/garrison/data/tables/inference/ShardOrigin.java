package dev.garrison.data.tables.inference;

/** Says where shards come from, and so what the arguments tell about their columns. */
public enum ShardOrigin {
  /** They are the user's files, with the user's arguments. */
  FILES,
  /** A program took all columns of a typed table, and lists those of strings as categories. */
  TYPED_TABLE,
  /** A program took only those columns of a typed table that the user has named as inputs. */
  NAMED_COLUMNS
}
