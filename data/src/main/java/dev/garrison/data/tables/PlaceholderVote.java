package dev.garrison.data.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.Vocabulary;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Confirms the placeholders that more than f shards write, so that no f can add one to a schema. It
 * reads the files, since a sample of many shards has too few rows of each.
 */
record PlaceholderVote(List<Path> files, Function<Path, TableFile> opener, int f) {
  /** Takes at most one pass over the files. */
  List<Placeholders.Found> confirm(List<Placeholders.Found> candidates) {
    if (f == 0) {
      return candidates;
    }
    Multiset<Placeholders.Found> votes = HashMultiset.create();
    for (Path file : files) {
      List<Placeholders.Found> open =
          candidates.stream().filter(found -> votes.count(found) <= f).toList();
      if (!open.isEmpty()) {
        votes.addAll(writtenIn(file, open));
      }
    }
    return candidates.stream().filter(found -> votes.count(found) > f).toList();
  }

  private Set<Placeholders.Found> writtenIn(Path path, List<Placeholders.Found> candidates) {
    Map<Placeholders.Found, Vocabulary> cells =
        Maps.toMap(candidates, found -> new Vocabulary(List.of(found.listed()), false));
    try (TableFile file = opener.apply(path)) {
      return file.rows()
          .flatMap(row ->
              candidates.stream()
                  .filter(found -> cells.get(found).find(found.field().cell(row)) >= 0))
          .distinct()
          .limit(candidates.size())
          .collect(Collectors.toSet());
    }
  }
}
