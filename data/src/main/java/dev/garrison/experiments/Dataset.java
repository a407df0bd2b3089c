package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Examples by index. Immutable, any thread. */
public interface Dataset {
  /**
   * Copies rows and their classes. Any numbers will do: they become the classes' names, in
   * ascending order.
   *
   * @throws UserException if the lengths differ, or a value is not finite
   */
  static ArrayDataset of(float[][] x, int[] y) {
    return ArrayDataset.ofClasses(x, Ints.asList(y));
  }

  /** Copies rows and the names of their classes, which are numbered in sorted order. */
  static ArrayDataset of(float[][] x, String[] y) {
    return ArrayDataset.ofClasses(x, Arrays.asList(y));
  }

  /** Copies rows and the real value that a regression is to predict for each. */
  static ArrayDataset of(float[][] x, float[] y) {
    return of(
        x, Floats.asList(y).stream().map(value -> new float[] {value}).toArray(float[][]::new));
  }

  /** Copies rows and several real targets for each. Several targets are never scaled. */
  static ArrayDataset of(float[][] x, float[][] y) {
    return ArrayDataset.ofValues(x, y);
  }

  /** Shape of each example. */
  DataShape shape();

  /**
   * How raw examples become these, and what their targets mean. Unless overridden, they are arrays
   * that are taken as they are, and classes are named by their numbers.
   */
  default Schema schema() {
    return Schema.of(shape());
  }

  /** What is stored with the schema of these examples; by default nothing. */
  default SchemaAnnotations annotations() {
    return SchemaAnnotations.NONE;
  }

  /** Returns how the examples can be reached. Ask this before reading one by its index. */
  @Internal
  default ExampleAccess access() {
    return ExampleAccess.RANDOM;
  }

  /** Number of examples, at least 1. */
  int size();

  /**
   * Opens a stream of batches. Unless overridden, it reads example by example; a dataset whose
   * examples take long to read, or are augmented in training, has a stream of its own.
   *
   * @param plan read from the stream alone, by the threads that use it
   */
  default BatchStream stream(BatchPlan plan) {
    return (number, batch) -> {
      int[] indices = new int[batch.size()];
      plan.examples(number, indices);
      for (int slot = 0; slot < indices.length; slot++) {
        read(indices[slot], batch, slot);
      }
    };
  }

  /**
   * Copies one example into a batch, as it is: nothing about it is drawn.
   *
   * @param index 0 … size − 1
   * @param batch of this dataset's shape
   * @param slot position in the batch
   */
  void read(int index, Batch batch, int slot);

  /** Target of one example: its class number, or its real value. */
  float target(int index);

  /** Where an example comes from, if that is known: a table's line, an array's row, or a file. */
  default Optional<String> source(int index) {
    return Optional.empty();
  }

  /**
   * A table's row before scaling: a value per input column, NaN where missing, then the label.
   * Empty for other data; not to be modified.
   */
  @Internal
  default Optional<double[]> cells(int index) {
    return Optional.empty();
  }

  /** A hash that is equal for examples that no split may separate; empty if splits are random. */
  default OptionalLong splitKey(int index) {
    return OptionalLong.empty();
  }

  /** Returns who supplied each example, if that is known. The partition by-source needs it. */
  @Internal
  default Optional<RowSources> rowSources() {
    return Optional.empty();
  }

  /** When an example arose, in any unit; empty unless splits hold out the latest examples. */
  @Internal
  default OptionalDouble time(int index) {
    return OptionalDouble.empty();
  }

  /**
   * Looks for examples that cannot be read. Unless overridden, it reads them all or does nothing.
   *
   * @param thorough whether to read every example, however long that takes; otherwise only what can
   *     be seen within seconds
   * @return a line for each, naming the file
   */
  default ImmutableList<String> problems(boolean thorough) {
    ImmutableList.Builder<String> problems = ImmutableList.builder();
    Batch example = new Batch(shape(), 1);
    for (int i = 0; thorough && i < size(); i++) {
      try {
        read(i, example, 0);
      } catch (UserException e) {
        problems.add(e.getMessage());
      }
    }
    return problems.build();
  }

  /**
   * What tells these examples from others, as they are now. Unless overridden, it reads all targets
   * and the inputs of up to 1000 examples. A dataset that knows its files better gives their names
   * and sizes to {@link DatasetFingerprint#of}, one that has all values in memory a hash of these.
   */
  default DatasetFingerprint fingerprint() {
    return DatasetFingerprint.sampled(this);
  }

  /**
   * Some of the examples.
   *
   * @param indices at least one; copied
   */
  default Dataset subset(int[] indices) {
    return new Subset(this, indices.clone());
  }
}
