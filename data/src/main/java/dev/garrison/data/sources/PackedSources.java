package dev.garrison.data.sources;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.experiments.Dataset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The sources of a table that was judged first, and then packed into a shard for each worker.
 *
 * @param column names the sources in the test and validation files
 * @param findings in the order of the sources' names
 * @param shards the shard of each of those sources, or -1 if it has no rows
 */
public record PackedSources(
    String column, SourceWorkers size, List<SourceFinding> findings, List<Integer> shards) {
  /** Training examples that may have been packed by source. */
  public interface Holder {
    /** Returns their sources, which only the server knows. */
    Optional<PackedSources> packedSources();
  }

  /** Refuses the contents of a damaged file. */
  public PackedSources {
    Objects.requireNonNull(column);
    findings = List.copyOf(findings);
    shards = List.copyOf(shards);
    Preconditions.checkArgument(findings.size() == shards.size(), "each source needs a shard");
  }

  /** Returns the sources of training examples, if those are in such shards. */
  public static Optional<PackedSources> of(Dataset train) {
    return train instanceof Holder holder ? holder.packedSources() : Optional.empty();
  }

  /**
   * Packs sources as the partition {@code by-source} does.
   *
   * @param judged the findings of all panels, in any order
   * @param rows the number of each source's training rows, of which its panel may have had a sample
   * @param workers as the user gave it; likewise f
   */
  public static PackedSources pack(
      String column,
      List<SourceFinding> judged,
      Map<String, Long> rows,
      Optional<Integer> workers,
      Optional<Integer> f) {
    List<SourceFinding> findings =
        judged.stream()
            .sorted(Comparator.comparing(SourceFinding::name))
            .map(found ->
                new SourceFinding(
                    found.name(),
                    found.rows() == 0 ? 0 : rows.get(found.name()),
                    found.diagnosis(),
                    finite(found.strength()),
                    finite(found.agreement()),
                    found.evidence(),
                    found.setApart()))
            .toList();
    long[] sizes = findings.stream().mapToLong(SourceFinding::rows).toArray();
    IntPredicate suspected = source -> findings.get(source).isFaulty();
    SourceWorkers size = SourceWorkers.bySize(sizes, suspected, workers, f);
    return new PackedSources(
        column,
        size,
        findings,
        Ints.asList(SourcePacking.bySize(sizes, suspected, size.workers())));
  }

  /** Returns the nearest value that JSON can hold. */
  private static double finite(double value) {
    return Double.isNaN(value)
        ? 0
        : Doubles.constrainToRange(value, -Double.MAX_VALUE, Double.MAX_VALUE);
  }

  /** Returns the numbers of the sources that are in any of these shards. */
  public IntStream in(int[] wanted) {
    return IntStream.range(0, shards.size())
        .filter(source -> Ints.contains(wanted, shards.get(source)));
  }
}
