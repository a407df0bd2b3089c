package dev.garrison.spark;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A fit's warnings. The shards are alike, so what holds for each of them is said once. */
final class FitWarnings {
  private static final Pattern OWN_FILE = Pattern.compile("(sample|worker-\\d+)\\.rows: (.*)");

  private final List<String> all = new ArrayList<>();
  private final Set<String> saidOfShards = new HashSet<>();

  /**
   * Returns a warning in the words for Spark's users, unless it has been given of another shard.
   */
  Optional<String> add(String warning) {
    String text = warning.replaceFirst("out with '?drop:.*$", "out of the inputs");
    Matcher file = OWN_FILE.matcher(text);
    if (file.matches()) {
      if (!saidOfShards.add(file.group(2).replaceAll("\\b\\d+\\b", ""))) {
        return Optional.empty();
      }
      text = "in a part of the table, " + file.group(2);
    }
    all.add(text);
    return Optional.of(text);
  }

  List<String> all() {
    return all;
  }
}
