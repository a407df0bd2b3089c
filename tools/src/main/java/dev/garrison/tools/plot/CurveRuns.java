package dev.garrison.tools.plot;

import dev.garrison.tools.signsgd.Method;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The runs of one curve of a figure, which differ only in their seed.
 *
 * @param optimizer the runs' optimizer
 * @param blind number of blind adversaries
 * @param byzantine number of Byzantine adversaries
 * @param folders the runs' folders by seed; empty if there are no runs
 * @param unfinished progress of the incomplete runs among them, by seed
 */
record CurveRuns(
    Method optimizer,
    int blind,
    int byzantine,
    SortedMap<Long, Path> folders,
    SortedMap<Long, String> unfinished) {
  /** Begins without runs. */
  CurveRuns(Method optimizer, int blind, int byzantine) {
    this(optimizer, blind, byzantine, new TreeMap<>(), new TreeMap<>());
  }

  /** Names the curve in messages. */
  String title() {
    return "%s with %d blind and %d Byzantine workers"
        .formatted(optimizer.label(), blind, byzantine);
  }
}
