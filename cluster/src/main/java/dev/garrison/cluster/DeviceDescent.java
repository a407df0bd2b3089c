package dev.garrison.cluster;

import dev.garrison.aggregators.space.Row;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.experiments.Parameters;

/**
 * Local steps in a device's memory, as {@link LocalModel} makes them on the heap. Not thread-safe.
 */
final class DeviceDescent implements Descent, AutoCloseable {
  private final RowSpace space;
  private final LocalWork work;
  private final Row start;
  private final Row row;
  private final Row model;
  private final Row velocity;

  /** Begins at parameters that outlive this. */
  DeviceDescent(Parameters parameters, LocalWork work, Row row) {
    this.work = work;
    this.row = row;
    space = row.space();
    start = parameters.row(space);
    model = space.take(row.dimension());
    velocity = space.take(row.dimension());
    start.copyTo(model);
  }

  @Override
  public Parameters now() {
    return Parameters.of(model);
  }

  @Override
  public void follow() {
    if (work.momentum() > 0) {
      space.addScaled(work.momentum(), velocity, row);
      row.copyTo(velocity);
    }
    space.addScaled(-work.rate(), row, model);
  }

  @Override
  public void finish() {
    start.copyTo(row);
    space.addScaled(-1, model, row);
  }

  @Override
  public void close() {
    space.give(model);
    space.give(velocity);
  }
}
