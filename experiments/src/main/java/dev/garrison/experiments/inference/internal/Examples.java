package dev.garrison.experiments.inference.internal;

import java.util.List;

/** Unlabelled examples from a file or a folder, encoded and in order. One thread. */
public interface Examples extends AutoCloseable {
  /**
   * Reads the next ones, row-major.
   *
   * @return how many; fewer than asked for only at the end
   */
  int read(float[] inputs, int maxRows);

  /** The name of each example's file; empty if all are in one. */
  default List<String> files() {
    return List.of();
  }

  @Override
  default void close() {}
}
