package dev.garrison.data.leaks;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.ImmutableLongArray;
import com.google.common.primitives.Ints;
import dev.garrison.core.Seed;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.RowSources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/**
 * Holds out blocks of neighbouring rows from all over a file. Each class of each series gives the
 * same stretches of its rows, so it is on both sides if it has two.
 *
 * @param keys each row's block, which later splits keep together
 */
public record Blocks(HeldOut division, ImmutableLongArray keys) {
  private static final int MIN_SERIES_ROWS = 3;

  /** A period has one test block. At the usual share, a block then has at least five rows. */
  private static final int MIN_PERIOD_ROWS = 25;

  private static final int MAX_PERIODS = 8;
  private static final int BLOCKS_PER_PERIOD = 5;

  /** Divides a table's rows. Its sources count as series. */
  public static Blocks of(RawTable table, Optional<RowSources> sources, double share, Seed seed) {
    int[] strata = strata(table, _ -> 0);
    List<IntToDoubleFunction> candidates = new ArrayList<>();
    sources.ifPresent(all -> candidates.add(all::sourceOf));
    series(table).forEach(column -> candidates.add(row -> table.value(row, column)));
    for (IntToDoubleFunction series : candidates) {
      int[] finer = strata(table, series);
      if (Ints.max(finer) > Ints.max(strata) && Ints.max(finer) < table.size() / MIN_SERIES_ROWS) {
        strata = finer;
      }
    }
    Multiset<Integer> sizes = HashMultiset.create(Ints.asList(strata));
    int[] seen = new int[sizes.elementSet().size()];
    double offset = Draws.uniform(seed.derive("blocks").random());
    long[] phases = new long[strata.length];
    ImmutableLongArray.Builder keys = ImmutableLongArray.builder();
    for (int row = 0; row < strata.length; row++) {
      int size = sizes.count(strata[row]);
      int periods = Math.clamp(size / MIN_PERIOD_ROWS, 1, MAX_PERIODS);
      double place = offset + periods * (seen[strata[row]]++ + 0.5) / size;
      phases[row] = Double.doubleToLongBits(place % 1);
      keys.add(((long) strata[row] << Integer.SIZE) + (long) (BLOCKS_PER_PERIOD * place));
    }
    return new Blocks(HeldOut.perClass(strata, phases, share), keys.build());
  }

  /** Returns the inputs whose values each fill one stretch of the file, like a shop's name. */
  static List<RawColumn> series(RawTable table) {
    int[] rows = table.spread(table.size());
    return table.inputs().stream()
        .limit(SerialCorrelation.MOST_COLUMNS)
        .filter(column -> nameSeries(table.values(column, rows)))
        .toList();
  }

  static boolean nameSeries(double[] values) {
    long runs = 1 + Series.changes(values);
    return runs > 1
        && runs <= values.length / MIN_SERIES_ROWS
        && Series.areWhole(values)
        && runs == Series.distinct(values).length;
  }

  /** Numbers the pairs of a series and a class. */
  private static int[] strata(RawTable table, IntToDoubleFunction series) {
    Map<List<Double>, Integer> numbers = new HashMap<>();
    int[] strata = new int[table.size()];
    for (int row = 0; row < strata.length; row++) {
      double label = table.label().isCategory() ? table.value(row, table.label()) : 0;
      strata[row] =
          numbers.computeIfAbsent(List.of(series.applyAsDouble(row), label), _ -> numbers.size());
    }
    return strata;
  }
}
