package dev.garrison.data.parquet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;

/**
 * The type of a flat column in Arrow's Schema.fbs.
 *
 * @param kind the number of its member in the union Type
 * @param parameters the numbers in that member's table, by field; those left out have their
 *     defaults
 * @param zone of a timestamp, or empty
 */
public record ArrowType(int kind, ImmutableMap<Integer, Integer> parameters, String zone) {
  private static final int INTEGER = 2;
  private static final int FLOATING_POINT = 3;
  private static final int DECIMAL = 7;
  private static final int DATE = 8;
  private static final int TIME = 9;
  static final int TIMESTAMP = 10;
  private static final int INTERVAL = 11;
  private static final int FIXED_SIZE_BINARY = 15;
  static final int DURATION = 18;

  public static final ArrowType TEXT = new ArrowType(5, ImmutableMap.of(), "");
  public static final ArrowType BOOLEAN = new ArrowType(6, ImmutableMap.of(), "");
  public static final ArrowType LONG = new ArrowType(INTEGER, ImmutableMap.of(0, 64, 1, 1), "");
  public static final ArrowType FLOAT = new ArrowType(FLOATING_POINT, ImmutableMap.of(0, 1), "");
  public static final ArrowType DOUBLE = new ArrowType(FLOATING_POINT, ImmutableMap.of(0, 2), "");

  /** Returns the number of bytes in each parameter of a kind. */
  static ImmutableList<Integer> parameterSizes(int kind) {
    return switch (kind) {
      case INTEGER -> ImmutableList.of(4, 1);
      case FLOATING_POINT, DATE, TIMESTAMP, INTERVAL, DURATION -> ImmutableList.of(2);
      case DECIMAL -> ImmutableList.of(4, 4, 4);
      case TIME -> ImmutableList.of(2, 4);
      case FIXED_SIZE_BINARY -> ImmutableList.of(4);
      default -> ImmutableList.of();
    };
  }

  /** Returns whether it is a duration or has a zone, which Parquet's own types cannot say. */
  public boolean needsNote() {
    return kind == DURATION || !zone.isEmpty();
  }
}
