package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;

/** Some examples of a dataset, without augmentation. Immutable, any thread. */
final class Subset implements Dataset {
  private final Dataset all;
  private final int[] indices;

  Subset(Dataset all, int[] indices) {
    this.all = all;
    this.indices = indices.clone();
  }

  @Override
  public DataShape shape() {
    return all.shape();
  }

  @Override
  public int size() {
    return indices.length;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    all.read(indices[index], batch, slot);
  }

  @Override
  public float target(int index) {
    return all.target(indices[index]);
  }
}
