package dev.garrison.aggregators.space;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Numbered rows that a part writes at each step, in whichever space it is called. They hold zeros
 * at first, and start again if their length changes. One thread at a time.
 */
public final class OwnRows {
  private final IdentityHashMap<RowSpace, List<Row>> bySpace = new IdentityHashMap<>(2);

  /** Returns the row with this number, in the space and of the length of another row. */
  public Row get(int number, Row like) {
    List<Row> rows = bySpace.computeIfAbsent(like.space(), _ -> new ArrayList<>());
    while (rows.size() <= number) {
      rows.add(null);
    }
    if (rows.get(number) == null || rows.get(number).dimension() != like.dimension()) {
      rows.set(number, like.space().take(like.dimension()));
    }
    return rows.get(number);
  }

  /** Returns the rows with the numbers 0 to count − 1. */
  public Row[] first(int count, Row like) {
    Row[] rows = new Row[count];
    for (int i = 0; i < count; i++) {
      rows[i] = get(i, like);
    }
    return rows;
  }
}
