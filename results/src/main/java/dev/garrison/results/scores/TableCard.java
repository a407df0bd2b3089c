package dev.garrison.results.scores;

import com.google.common.collect.ImmutableMap;
import java.util.List;
import java.util.Map;

/**
 * What a run found out about its table.
 *
 * @param warnings of the reader
 * @param leftOut what each column that the reader left out was taken for
 * @param importance by how much the test loss rises when a column is shuffled; empty if unknown
 */
public record TableCard(
    List<String> warnings, Map<String, String> leftOut, Map<String, Double> importance) {
  /** Copies the collections. */
  public TableCard {
    warnings = List.copyOf(warnings);
    leftOut = ImmutableMap.copyOf(leftOut);
    importance = ImmutableMap.copyOf(importance);
  }
}
