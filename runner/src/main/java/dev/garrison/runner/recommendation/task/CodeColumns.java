package dev.garrison.runner.recommendation.task;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.internal.leaks.LeakReview;
import dev.garrison.experiments.internal.tables.TableFindings;
import java.util.List;
import java.util.stream.Stream;

/** The columns of numbers that the short form may read as categories, such as {@code store_id}. */
final class CodeColumns {
  private static final String CATEGORY = "category";
  private static final CharMatcher BETWEEN_NAMES = CharMatcher.anyOf(",+;|");

  private CodeColumns() {}

  /** Those that are worth a trial, and that an argument can list. */
  static List<String> of(DataSummary data) {
    return data.review().map(LeakReview::codes).orElse(List.of()).stream()
        .filter(BETWEEN_NAMES::matchesNoneOf)
        .toList();
  }

  /** Adds columns to the categories that the user has listed. */
  static PluginSpec asCategories(PluginSpec spec, List<String> columns) {
    return columns.isEmpty()
        ? spec
        : spec.set(
            CATEGORY,
            String.join(
                "+",
                Stream.concat(Stream.ofNullable(spec.args().get(CATEGORY)), columns.stream())
                    .toList()));
  }

  /** Reads the codes as an earlier run did, unless the user now says otherwise. */
  static PluginSpec inherit(PluginSpec spec, PluginSpec earlier) {
    List<String> decided =
        Stream.of(CATEGORY, "number", "date", "drop", "split-by")
            .flatMap(key -> listed(spec, key))
            .toList();
    return asCategories(
        spec,
        listed(earlier, CATEGORY)
            .filter(name -> TableFindings.isNamedAsCode(name) && !decided.contains(name))
            .toList());
  }

  private static Stream<String> listed(PluginSpec spec, String key) {
    return Splitter.on(BETWEEN_NAMES)
        .trimResults()
        .omitEmptyStrings()
        .splitToStream(spec.args().getOrDefault(key, ""));
  }
}
