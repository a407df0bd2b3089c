package dev.garrison.experiments.schema;

/** What a table may hold. docs/reference/tables.md states these numbers. */
public final class TableLimits {
  /** Characters in one row. */
  public static final int ROW_LENGTH = 4_000_000;

  /** Columns of a file. */
  public static final int COLUMNS = 100_000;

  /** Categories that are learnt for one column. A column of names has about one per row. */
  public static final int CATEGORIES = 1000;

  /** Classes that are learnt for a label. */
  public static final int CLASSES = 100_000;

  /** Inputs that a row becomes. */
  public static final int INPUTS = 1_000_000;

  /** Faulty rows that are named one by one; further ones are only counted. */
  public static final int NAMED_MISTAKES = 1000;

  private TableLimits() {}
}
