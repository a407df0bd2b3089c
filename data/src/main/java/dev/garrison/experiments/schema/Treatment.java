package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What was done about the findings in a training table, so that later readings do the same.
 *
 * @param placeholders the values that stand for a missing one, by column; a column with an empty
 *     list keeps all its values
 * @param keepsTotals whether rows that hold the sums of others are examples too
 * @param split the argument {@code split}, if it was given or chosen
 * @param splitBy the argument {@code split-by}, if it was given or chosen
 */
public record Treatment(
    ImmutableMap<String, ImmutableList<Double>> placeholders,
    boolean keepsTotals,
    Optional<String> split,
    Optional<String> splitBy) {
  /** Records nothing. */
  public static final Treatment NONE = of(Map.of());

  /** How test rows are chosen. */
  public enum Method {
    RANDOM,
    HASH,
    INPUTS,
    LATEST,
    BLOCKS;

    /** Parses the argument. */
    public static Method of(String argument) {
      return valueOf(argument.toUpperCase(Locale.ROOT));
    }

    /** Returns the argument. */
    public String argument() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What becomes of rows that hold the sums of other rows. */
  public enum Totals {
    DROP,
    KEEP
  }

  /** Records only placeholders. */
  public static Treatment of(Map<String, ImmutableList<Double>> placeholders) {
    return new Treatment(
        ImmutableMap.copyOf(placeholders), false, Optional.empty(), Optional.empty());
  }

  /** Returns a copy with another split. */
  public Treatment withSplit(Optional<String> method, Optional<String> column) {
    return new Treatment(placeholders, keepsTotals, method, column);
  }

  /** Returns whether a column's values all count, although one looks like a placeholder. */
  public boolean keepsAll(String column) {
    return placeholders.containsKey(column) && placeholders.get(column).isEmpty();
  }

  /** Returns the values that stand for a missing one in a column. */
  public ImmutableList<Double> placeholdersOf(String column) {
    return placeholders.getOrDefault(column, ImmutableList.of());
  }
}
