package dev.garrison.runner.trials;

import dev.garrison.data.sources.SourcePacking;
import dev.garrison.data.sources.SourceWorkers;
import dev.garrison.experiments.RowSources;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Keeps f sources from deciding a comparison on validation rows. */
public final class SourceGroups {
  private SourceGroups() {}

  /**
   * Packs the sources into groups, and returns the rows without the f groups with the highest mean
   * values and the f with the lowest.
   *
   * @param f lowered to under half of the sources; empty to choose it from their number
   */
  public static int[] middle(RowSources sources, Optional<Integer> f, IntToDoubleFunction value) {
    SourceWorkers groups =
        SourceWorkers.bySize(
            sources.sizes(),
            source -> false,
            Optional.empty(),
            f.map(given -> Math.min(given, (sources.count() - 1) / 2)));
    int[] packing = SourcePacking.bySize(sources.sizes(), groups.workers());
    return Stream.of(sources.rowsByGroup(packing, groups.workers()))
        .sorted(
            Comparator.comparingDouble(
                rows -> IntStream.of(rows).mapToDouble(value).average().orElseThrow()))
        .skip(groups.f())
        .limit(groups.workers() - 2L * groups.f())
        .flatMapToInt(IntStream::of)
        .toArray();
  }
}
