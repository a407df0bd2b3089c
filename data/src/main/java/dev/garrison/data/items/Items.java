package dev.garrison.data.items;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.Batch;
import dev.garrison.data.statistics.Indices;
import dev.garrison.experiments.Dataset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Groups rows into items: those with one value of {@code split-by}, or else those with equal
 * inputs. Items are numbered in the order of their first rows. Immutable.
 */
public final class Items {
  private final int[] byRow;
  private final int count;
  private final boolean equalInputs;

  private Items(int size, IntToLongFunction key, boolean equalInputs) {
    Map<Long, Integer> numbers = new HashMap<>();
    byRow = new int[size];
    for (int row = 0; row < size; row++) {
      byRow[row] = numbers.computeIfAbsent(key.applyAsLong(row), unseen -> numbers.size());
    }
    count = numbers.size();
    this.equalInputs = equalInputs;
  }

  /** Finds the items of rows in memory. */
  public static Items of(Dataset data) {
    Items byInputs = byInputs(data);
    if (data.splitKey(0).isEmpty()) {
      return byInputs;
    }
    // The keys of split:hash differ between raters, and say less than the inputs do
    Items byKeys = new Items(data.size(), row -> data.splitKey(row).orElseThrow(), false);
    return byKeys.refines(byInputs) ? byInputs : byKeys;
  }

  /** Groups rows by their inputs alone. */
  public static Items byInputs(Dataset data) {
    Batch batch = new Batch(data.shape(), 1);
    return new Items(data.size(), row -> hashInputs(data, row, batch), true);
  }

  /** Prefers a table's cells, where a text is one digest instead of thousands of inputs. */
  private static long hashInputs(Dataset data, int row, Batch batch) {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    Optional<double[]> cells = data.cells(row);
    if (cells.isPresent()) {
      // The last cell is the label. Adding zero makes −0.0 equal to 0.0
      for (int column = 0; column < cells.get().length - 1; column++) {
        hasher.putLong(Double.doubleToLongBits(cells.get()[column] + 0.0));
      }
    } else {
      data.read(row, batch, 0);
      for (float input : batch.inputs()) {
        hasher.putInt(Float.floatToIntBits(input + 0f));
      }
    }
    return hasher.hash().asLong();
  }

  /** Returns whether each of these items lies within one of the others. */
  private boolean refines(Items others) {
    return Stream.of(rows())
        .allMatch(rows -> IntStream.of(rows).map(others::itemOf).distinct().count() == 1);
  }

  /** Returns the number of items. */
  public int count() {
    return count;
  }

  /** Returns the number of a row's item. */
  public int itemOf(int row) {
    return byRow[row];
  }

  /** Returns whether all rows of each item have the same inputs. */
  public boolean haveEqualInputs() {
    return equalInputs;
  }

  /** Returns each item's rows, in ascending order. */
  public int[][] rows() {
    return Indices.grouped(byRow.length, this::itemOf).toArray(int[][]::new);
  }
}
