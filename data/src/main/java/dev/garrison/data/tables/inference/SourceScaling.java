package dev.garrison.data.tables.inference;

import com.google.common.math.Stats;
import com.google.common.primitives.Ints;
import dev.garrison.data.sources.Magnitude;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.data.sources.UnitCheck;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.Column;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Scales a column so that a minority of the sources cannot distort it. Sources in another unit are
 * left out, and the rest are packed into voters, whose summaries are merged like those of shards.
 * The result does not depend on the run's workers. Immutable.
 */
public final class SourceScaling {
  /** Fewer than half of the voters may be bad. With more voters, each would have too few rows. */
  public static final int MAX_VOTERS = 31;

  private final RowSources sources;
  private final int[][] rows;

  /** Takes the sources of the training rows. */
  public SourceScaling(RowSources sources) {
    this.sources = sources;
    rows = sources.rows();
  }

  /**
   * Returns the column that is fitted to the pooled cells if the vote confirms it, and otherwise
   * the voted one.
   *
   * @param cells the value of each training row, or NaN
   */
  public Column.Numeric confirm(IntToDoubleFunction cells, Function<double[], Column.Numeric> fit) {
    List<Magnitude> magnitudes =
        Stream.of(rows).map(own -> Magnitude.of(present(own, cells))).toList();
    UnitCheck units = new UnitCheck(magnitudes);
    long[] sizes = new long[rows.length];
    Arrays.setAll(
        sizes,
        source -> units.isGross(magnitudes.get(source)) ? 0 : present(rows[source], cells).count());
    int count =
        Ints.constrainToRange(
            (int) LongStream.of(sizes).filter(size -> size > 0).count(), 1, MAX_VOTERS);
    int[][] voters = sources.rowsByGroup(SourcePacking.bySize(sizes, count), count);
    Column.Numeric pooled =
        fit.apply(Stream.of(voters).flatMapToDouble(own -> present(own, cells)).toArray());
    List<ColumnSummary> summaries =
        Stream.of(voters)
            .map(own -> ColumnSummary.of(pooled.name(), Stats.of(present(own, cells))))
            .toList();
    return new ShardColumnMerge(summaries, (count - 1) / 2).confirm(pooled);
  }

  private static DoubleStream present(int[] own, IntToDoubleFunction cells) {
    return IntStream.of(own).mapToDouble(cells).filter(value -> !Double.isNaN(value));
  }
}
