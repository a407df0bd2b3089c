package dev.garrison.data.tables;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.hash.Hashing;
import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.data.tables.reading.Dates;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.Readings;
import dev.garrison.data.tables.reading.Row;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The keys of the default split, on which stored runs depend. A row's key follows from its source
 * and from what its inputs mean, so it is the same in any notation, and with or without a schema.
 * Equal rows are numbered, or a table of a few categories would lose whole combinations to the test
 * set. Not thread-safe.
 */
final class RowKeys {
  private final List<Field> inputs;
  private final int[] indices;

  /** The words' share of each key. It comes from the cells, since a schema lacks some words. */
  private final ImmutableLongArray.Builder words = ImmutableLongArray.builder();

  RowKeys(Fields fields, Notes notes) {
    indices = fields.ownInputs(notes).toArray();
    inputs = IntStream.of(indices).mapToObj(fields.all()::get).toList();
  }

  /** Is to see each row that becomes an example. */
  void add(Row row) {
    long sum = 0;
    for (int k = 0; k < inputs.size(); k++) {
      if (!inputs.get(k).kind().isQuantity()) {
        sum += mix(k, meaning(inputs.get(k).cell(row)));
      }
    }
    words.add(sum);
  }

  /**
   * Returns each row's key.
   *
   * @param seen each row's position among those that {@link #add} has seen
   */
  long[] of(Rows rows, int[] seen) {
    ImmutableLongArray ofWords = words.build();
    Multiset<Long> copies = HashMultiset.create();
    long[] keys = new long[rows.size()];
    for (int row = 0; row < keys.length; row++) {
      long sum = ofWords.get(seen[row]) + SourcePacking.hash(rows.source(row));
      for (int k = 0; k < inputs.size(); k++) {
        if (inputs.get(k).kind().isQuantity()) {
          sum += mix(k, bits(rows.values().get(row)[indices[k]]));
        }
      }
      keys[row] = sum + copies.add(sum, 1);
    }
    return keys;
  }

  /** A number or a date has one meaning, whether it is read as a quantity or as a category. */
  private static long meaning(String cell) {
    if (MissingValues.amongNumbers(cell)) {
      return bits(Double.NaN);
    }
    Readings number = Numbers.read(cell);
    Readings value = number.isValid() ? number : Dates.read(cell);
    return value.isValid() ? bits(value.any()) : SourcePacking.hash(cell.toLowerCase(Locale.ROOT));
  }

  /** Adding zero makes −0.0 equal to 0.0. */
  private static long bits(double value) {
    return Double.doubleToLongBits(value + 0.0);
  }

  private static long mix(int column, long cell) {
    return Hashing.murmur3_128().hashLong(cell + 0x9e3779b97f4a7c15L * column).asLong();
  }
}
