package dev.garrison.experiments.shards;

import com.google.common.primitives.Ints;
import dev.garrison.data.votes.Vote;
import dev.garrison.experiments.datasets.StreamedRecords;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Finds the number of classes in TFRecord files, which follows from their largest label.
 *
 * <p>A file is left out if its largest label is over 4 times the (f+1)-th largest, provided that
 * most files agree on the latter or most classes would be empty.
 */
final class ClassVote {
  /** Files that are sorted by class stay within this factor of the (f+1)-th largest count. */
  private static final int FACTOR = 4;

  private ClassVote() {}

  /** Leaves out the files with a label far beyond the others'. */
  static int classes(List<Path> files, int firstLabel, Vote vote) {
    Map<Path, Long> counts = new LinkedHashMap<>();
    NavigableSet<Long> seen = new TreeSet<>();
    for (Path file : files) {
      StreamedRecords.scan(
          file,
          firstLabel,
          (offset, label) -> {
            counts.merge(file, label + 1L, Math::max);
            seen.add((long) label);
          });
    }
    int f = Math.min(vote.f(files.size()), (counts.size() - 1) / 2);
    long usual =
        counts.values().stream().sorted(Comparator.reverseOrder()).skip(f).findFirst().orElse(0L);
    boolean alike =
        f > 0 && usual > 1 && 2 * Collections.frequency(counts.values(), usual) > counts.size();
    long classes = 2;
    for (Map.Entry<Path, Long> file : counts.entrySet()) {
      long count = file.getValue();
      String how =
          "goes up to %d, and in most others only to %d"
              .formatted(count - 1 + firstLabel, usual - 1 + firstLabel);
      if (count > FACTOR * usual && (alike || count > 2L * seen.headSet(count).size())) {
        vote.leaveOut(file.getKey(), "its label " + how);
        continue;
      } else if (count > usual && alike) {
        vote.disagrees(file.getKey(), "label", how + ", which adds classes");
      } else if (count > seen.last() && count > 2L * seen.size()) {
        vote.disagrees(
            file.getKey(),
            "label",
            "makes %d classes, of which only %d have images".formatted(count, seen.size()));
      }
      classes = Math.max(classes, count);
    }
    return Ints.saturatedCast(classes);
  }
}
