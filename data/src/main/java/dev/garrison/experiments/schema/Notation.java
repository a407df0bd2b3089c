package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;
import java.util.Optional;

/**
 * How a table's cells are written. Immutable.
 *
 * @param header whether columns have names; otherwise they are matched by position
 * @param decimal decides numbers like 1,526 in a file whose other cells do not
 * @param dates decides dates like 01/02/2024 in a file whose other cells do not
 * @param missingValues what stands for a missing value, beside an empty cell; if absent, the usual
 *     spellings such as NA and NULL
 */
public record Notation(
    boolean header,
    Decimal decimal,
    DateOrder dates,
    Optional<ImmutableList<String>> missingValues) {
  /** Named columns, and nothing else settled. */
  public static final Notation USUAL =
      new Notation(true, Decimal.AUTO, DateOrder.AUTO, Optional.empty());

  /** The decimal mark. The other mark may separate thousands. */
  public enum Decimal {
    AUTO,
    POINT,
    COMMA
  }

  /** The order of day and month in dates that end with the year. */
  public enum DateOrder {
    AUTO,
    DAY_FIRST,
    MONTH_FIRST
  }
}
