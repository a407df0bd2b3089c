package dev.garrison.runner.optimizers;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.space.DeviceSpace;
import dev.garrison.aggregators.space.Row;
import dev.garrison.experiments.Parameters;
import java.util.Arrays;
import java.util.Map;

/** The server's vectors as rows of a device. */
final class DeviceVariables implements ServerVariables {
  /** An optimizer's update in some form. */
  interface RowUpdate {
    /** Writes the parameters, and behind them the slots in the order of their names. */
    void apply(Row[] vectors, Row aggregated, float rate, Map<String, Float> scalars);

    /** Frees the rows that it keeps. */
    default void close() {}
  }

  private final DeviceSpace<?> space;
  private final ImmutableSortedMap<String, Float> startValues;
  private final RowUpdate update;

  /** The parameters, and then the slots in the order of their names. */
  private final Row[] vectors;

  /** Shared by all who ask between two changes, so that they download once; null until one asks. */
  private Parameters current;

  DeviceVariables(Optimizer optimizer, int dimension, DeviceSpace<?> space, RowUpdate update) {
    this.space = space;
    this.update = update;
    startValues = ImmutableSortedMap.copyOf(optimizer.slots());
    vectors = new Row[1 + startValues.size()];
    Arrays.setAll(vectors, _ -> space.takeLasting(dimension));
  }

  private int placeOf(String slot) {
    return 1 + startValues.keySet().asList().indexOf(slot);
  }

  @Override
  public void setParameters(Parameters values) {
    values.row(space).copyTo(vectors[0]);
    forgetCurrent();
  }

  @Override
  public void setSlot(String name, Parameters values) {
    values.row(space).copyTo(vectors[placeOf(name)]);
  }

  @Override
  public void resetSlots() {
    startValues.forEach((name, value) -> {
      float[] values = new float[vectors[0].dimension()];
      Arrays.fill(values, value);
      Row.of(values).copyTo(vectors[placeOf(name)]);
    });
  }

  @Override
  public Parameters apply(Row aggregated, float rate, Map<String, Float> scalars) {
    update.apply(vectors, aggregated, rate, scalars);
    forgetCurrent();
    return current();
  }

  @Override
  public Parameters current() {
    if (current == null) {
      current = Parameters.of(vectors[0]);
    }
    return current.retain();
  }

  private void forgetCurrent() {
    if (current != null) {
      current.close();
      current = null;
    }
  }

  @Override
  public Snapshot snapshot() {
    return new Snapshot(
        current(),
        ImmutableSortedMap.copyOf(
            Maps.toMap(startValues.keySet(), name -> Parameters.of(vectors[placeOf(name)]))));
  }

  @Override
  public void close() {
    forgetCurrent();
    Arrays.stream(vectors).forEach(space::give);
    update.close();
  }
}
