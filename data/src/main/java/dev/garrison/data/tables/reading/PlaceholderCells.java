package dev.garrison.data.tables.reading;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.util.List;
import java.util.stream.IntStream;

/** Turns the placeholders among a row's raw values into missing values. Not thread-safe. */
public final class PlaceholderCells {
  private final List<Field> fields;
  private final int[] columns;

  /** The marks and the parts of dates, by the position of the cell that they come from. */
  private final ListMultimap<Integer, Integer> computed = ArrayListMultimap.create();

  public PlaceholderCells(Fields all) {
    fields = all.all();
    columns =
        IntStream.range(0, fields.size())
            .filter(k -> !fields.get(k).placeholders().isEmpty())
            .toArray();
    for (int k = 0; k < fields.size(); k++) {
      if (fields.get(k).isComputed()) {
        computed.put(fields.get(k).position(), k);
      }
    }
  }

  /** Returns whether the row had one without a mark of its own. */
  public boolean blank(double[] raw) {
    boolean any = false;
    for (int k : columns) {
      Field field = fields.get(k);
      if (field.placeholders().contains(raw[k])) {
        double value = raw[k];

        raw[k] = Double.NaN;
        boolean marked = false;
        for (int other : computed.get(field.position())) {
          raw[other] = fields.get(other).ofPlaceholder(value);
          marked |= fields.get(other).marks(value);
        }
        field.countPlaceholder(value, marked);
        any |= !marked;
      }
    }
    return any;
  }
}
