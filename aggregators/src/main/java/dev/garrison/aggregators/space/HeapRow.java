package dev.garrison.aggregators.space;

import static com.google.common.base.Preconditions.checkArgument;

/** An array as a row. */
@SuppressWarnings("ArrayRecordComponent") // Rows are equal if they are the same array
record HeapRow(float[] values) implements Row {
  @Override
  public RowSpace space() {
    return RowSpace.heap();
  }

  @Override
  public int dimension() {
    return values.length;
  }

  @Override
  public void copyTo(Row target) {
    checkArgument(
        target.dimension() == values.length,
        "target: expected length %s, got %s",
        values.length,
        target.dimension());
    switch (target) {
      case HeapRow(float[] array) -> System.arraycopy(values, 0, array, 0, values.length);
      case DeviceRow row -> row.space().copy(this, row);
    }
  }
}
