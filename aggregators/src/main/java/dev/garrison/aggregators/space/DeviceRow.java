package dev.garrison.aggregators.space;

import java.lang.ref.Cleaner;

/** A row that a {@link DeviceSpace} has handed out. The space keeps its content. */
final class DeviceRow implements Row {
  private static final Cleaner CLEANER = Cleaner.create();

  private final DeviceSpace<?> space;
  private final int dimension;

  /** Stands for this row in the space, which must not keep the row itself alive. */
  final Object key = new Object();

  DeviceRow(DeviceSpace<?> space, int dimension) {
    this.space = space;
    this.dimension = dimension;
    Object ownKey = key;
    // Rules have no end of life at which they could give their rows back
    CLEANER.register(this, () -> space.clear(ownKey));
  }

  @Override
  public DeviceSpace<?> space() {
    return space;
  }

  @Override
  public int dimension() {
    return dimension;
  }

  @Override
  public float[] values() {
    return space.values(this);
  }

  @Override
  public void copyTo(Row target) {
    if (target instanceof DeviceRow other && other.space != space) {
      Row.of(values()).copyTo(other);
    } else {
      space.copy(this, target);
    }
  }
}
