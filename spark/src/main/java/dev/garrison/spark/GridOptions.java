package dev.garrison.spark;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the options of a grid's cell to those of an estimator. Python's {@code merged} does the
 * same.
 */
final class GridOptions {
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "--lr",
          "--learning-rate",
          "--max-steps",
          "--max-step",
          "--until-step",
          "--max-step",
          "--max-epoch",
          "--max-step",
          "--epochs",
          "--max-step");

  private GridOptions() {}

  /** Returns the estimator's options that the cell does not replace, followed by the cell's. */
  static String[] merge(String[] own, String[] cell) {
    Set<String> replaced =
        Stream.of(cell)
            .filter(word -> word.startsWith("--"))
            .map(GridOptions::setting)
            .collect(Collectors.toSet());
    List<String> merged = new ArrayList<>();
    boolean kept = true;
    for (String word : own) {
      if (word.startsWith("--")) {
        // The arguments of a plugin go with it
        kept =
            !replaced.contains(setting(word))
                && !replaced.contains(setting(word).replaceFirst("-args$", ""));
      }
      if (kept) {
        merged.add(word);
      }
    }
    merged.addAll(List.of(cell));
    return merged.toArray(String[]::new);
  }

  private static String setting(String flag) {
    String name = flag.replaceFirst("(?s)=.*", "");
    return SYNONYMS.getOrDefault(name, name);
  }
}
