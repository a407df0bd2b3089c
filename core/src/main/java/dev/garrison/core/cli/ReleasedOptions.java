package dev.garrison.core.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The options that each release added to each program, as the releases themselves list them. */
final class ReleasedOptions {
  private ReleasedOptions() {}

  /** For each program, the names that it gained, from its first release to the latest. */
  static Map<String, List<Set<String>>> byProgram() {
    Map<String, List<Set<String>>> programs = new LinkedHashMap<>();
    try {
      for (String line :
          Resources.readLines(
              Resources.getResource(ReleasedOptions.class, "released-options.txt"), UTF_8)) {
        if (!line.startsWith("#")) {
          List<String> fields = Splitter.on(": ").splitToList(line);
          programs
              .computeIfAbsent(fields.get(1), program -> new ArrayList<>())
              .add(ImmutableSet.copyOf(Splitter.on(' ').split(fields.get(2))));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return programs;
  }

  /**
   * The history of the program that has these options; empty for a new one. A program is recognized
   * by its options, since several callers parse a part of them, or add their own.
   */
  static List<Set<String>> of(Set<String> names) {
    List<Set<String>> nearest = List.of();
    double best = 0;
    for (List<Set<String>> history : byProgram().values()) {
      Set<String> released = ImmutableSet.copyOf(Iterables.concat(history));
      double shared = Sets.intersection(released, names).size();
      double similarity = shared / Sets.union(released, names).size();
      if (2 * shared > released.size() && similarity > best) {
        nearest = history;
        best = similarity;
      }
    }
    return nearest;
  }
}
