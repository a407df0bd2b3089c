package dev.garrison.runner.recommendation.task;

import dev.garrison.core.PluginSpec;
import dev.garrison.data.leaks.LeakReview;
import java.util.List;

/** The columns of numbers that the short form may read as categories, such as {@code store_id}. */
final class CodeColumns {

  private CodeColumns() {}

  /** Those that are worth a trial, and that an argument can list. */
  static List<String> of(DataSummary data) {
    return data.review().map(LeakReview::codes).orElse(List.of()).stream()
        .filter(ChosenColumns.BETWEEN_NAMES::matchesNoneOf)
        .toList();
  }

  /** Adds columns to the categories that the user has listed. */
  static PluginSpec asCategories(PluginSpec spec, List<String> columns) {
    return ChosenColumns.add(spec, ChosenColumns.CATEGORY, columns);
  }
}
