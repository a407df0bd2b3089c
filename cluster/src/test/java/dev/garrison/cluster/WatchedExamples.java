package dev.garrison.cluster;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;

/**
 * Examples that tell when they are read.
 *
 * @param watcher runs before each example, and may throw
 */
public record WatchedExamples(Dataset data, Runnable watcher) implements Dataset {
  @Override
  public DataShape shape() {
    return data.shape();
  }

  @Override
  public int size() {
    return data.size();
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    watcher.run();
    data.read(index, batch, slot);
  }

  @Override
  public float target(int index) {
    return data.target(index);
  }
}
