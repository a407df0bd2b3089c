package dev.garrison.runner.recommendation.task;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.garrison.core.PluginSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Edits the reader's lists of columns, to which the short form adds its own choices. */
public final class ChosenColumns {
  static final String CATEGORY = "category";
  static final String DROP = "drop";
  static final CharMatcher BETWEEN_NAMES = CharMatcher.anyOf(",+;|");

  private ChosenColumns() {}

  /** Returns the columns in one of a table's arguments. */
  public static Stream<String> listed(Map<String, String> args, String key) {
    return Splitter.on(BETWEEN_NAMES)
        .trimResults()
        .omitEmptyStrings()
        .splitToStream(args.getOrDefault(key, ""));
  }

  /** Adds columns to the categories that the user has listed. */
  private static PluginSpec asCategories(PluginSpec spec, List<String> columns) {
    Stream<String> all =
        Stream.concat(Stream.ofNullable(spec.args().get(CATEGORY)), columns.stream());
    return columns.isEmpty() ? spec : spec.set(CATEGORY, String.join("+", all.toList()));
  }

  /** Reads categories as an earlier run did, unless the user now says otherwise. */
  static PluginSpec inherit(PluginSpec spec, PluginSpec earlier) {
    List<String> decided =
        Stream.of(CATEGORY, "number", "date", DROP, "split-by")
            .flatMap(key -> listed(spec.args(), key))
            .toList();

    List<String> categories =
        listed(earlier.args(), CATEGORY).filter(name -> !decided.contains(name)).toList();

    return asCategories(spec, categories);
  }
}
