package dev.garrison.experiments;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.math.LongMath;
import com.google.common.primitives.Ints;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A program's arrays as examples, made by {@link Dataset#of(float[][], int[])} and its overloads.
 * It holds raw values. {@code RunConfigBuilder.data} and {@code DatasetExperiment} standardize them
 * like a table's columns, unless they are {@link #unscaled}. Immutable and thread-safe.
 */
public final class ArrayDataset implements Dataset {
  private final float[][] inputs;
  private final float[][] targets;

  /** The names by class number; empty for real values. */
  private final ImmutableList<String> classes;

  /** The shape of inputs that stay unscaled; empty for a table. */
  private final ImmutableList<Integer> unscaledShape;

  private final Optional<RowSources> sources;

  private ArrayDataset(
      float[][] inputs,
      float[][] targets,
      ImmutableList<String> classes,
      ImmutableList<Integer> unscaledShape,
      Optional<RowSources> sources) {
    if (inputs.length != targets.length) {
      throw new UserException(
          "x has %d rows, but y has %d; give one entry of y for each row"
              .formatted(inputs.length, targets.length));
    }
    if (sources.isPresent() && (!unscaledShape.isEmpty() || targets[0].length > 1)) {
      throw new UserException(
          "sources are judged only in scaled rows with one target; leave withSources or unscaled out");
    }
    this.inputs = inputs;
    this.targets = targets;
    this.classes = classes;
    this.unscaledShape = unscaledShape;
    this.sources = sources;
  }

  static ArrayDataset ofValues(float[][] x, float[][] y) {
    return new ArrayDataset(
        checkedCopy("x", x),
        checkedCopy("y", y),
        ImmutableList.of(),
        ImmutableList.of(),
        Optional.empty());
  }

  static <T extends Comparable<T>> ArrayDataset ofClasses(float[][] x, List<T> y) {
    if (y.contains(null)) {
      throw new UserException(
          "y[%d] is null; give it a class, or leave that row out".formatted(y.indexOf(null)));
    }
    ImmutableList<T> sorted = ImmutableList.sortedCopyOf(new HashSet<>(y));
    return new ArrayDataset(
        checkedCopy("x", x),
        y.stream()
            .map(label -> new float[] {(float) Collections.binarySearch(sorted, label)})
            .toArray(float[][]::new),
        ImmutableList.copyOf(Lists.transform(sorted, Object::toString)),
        ImmutableList.of(),
        Optional.empty());
  }

  private static float[][] checkedCopy(String name, float[][] rows) {
    if (rows.length == 0 || rows[0] == null || rows[0].length == 0) {
      throw new UserException(
          name + " or its first row is empty; give a row of values for each example");
    }
    for (int row = 0; row < rows.length; row++) {
      int length = rows[row] == null ? 0 : rows[row].length;
      if (length != rows[0].length) {
        throw new UserException(
            "%s[%d] has %d values, but the first row has %d; give rows of one length"
                .formatted(name, row, length, rows[0].length));
      }
      for (int column = 0; column < length; column++) {
        if (!Float.isFinite(rows[row][column])) {
          throw new UserException(
              "%s[%d]%s is %s; fill it in, or leave that row out"
                  .formatted(name, row, length == 1 ? "" : "[" + column + "]", rows[row][column]));
        }
      }
    }
    return Stream.of(rows).map(float[]::clone).toArray(float[][]::new);
  }

  /**
   * Returns the same examples, which reach the model as they are. That suits tokens and prepared
   * images.
   *
   * @param shape of one row, in row-major order, like {@code 28, 28, 1}; none for a vector
   */
  public ArrayDataset unscaled(int... shape) {
    int[] sizes = shape.length == 0 ? new int[] {inputs[0].length} : shape;
    if (Ints.min(sizes) < 1
        || IntStream.of(sizes).asLongStream().reduce(1, LongMath::saturatedMultiply)
            != inputs[0].length) {
      throw new UserException(
          "a row has %d values, which do not fill the shape %s; give sizes with that product"
              .formatted(inputs[0].length, Arrays.toString(sizes)));
    }
    return new ArrayDataset(
        inputs, targets, classes, ImmutableList.copyOf(Ints.asList(sizes)), sources);
  }

  /**
   * Returns the same examples with the name of who supplied each row, such as a rater or a sensor.
   * {@code RunConfigBuilder.data} then keeps each source's rows with one worker, so that f counts
   * sources. A named experiment needs {@code --partition by-source} for that.
   */
  public ArrayDataset withSources(String... byRow) {
    if (byRow.length != size()) {
      throw new UserException(
          "x has %d rows, but there are %d sources; name the source of each row"
              .formatted(size(), byRow.length));
    }
    for (int row = 0; row < byRow.length; row++) {
      if (byRow[row] == null || byRow[row].isBlank()) {
        throw new UserException(
            "sources[%d] is empty; fill it in, with one name like unknown for all such rows"
                .formatted(row));
      }
    }
    return new ArrayDataset(
        inputs, targets, classes, unscaledShape, Optional.of(RowSources.of(List.of(byRow))));
  }

  /** Returns whether a run standardizes these examples. */
  @Internal
  public boolean isTable() {
    return unscaledShape.isEmpty();
  }

  /** Returns the same examples with their classes numbered as in a label, which may have more. */
  @Internal
  public ArrayDataset numberedBy(Label label) {
    ImmutableList<String> names =
        label instanceof Label.Classes known ? known.names() : ImmutableList.of();
    if (names.isEmpty() != classes.isEmpty()) {
      throw new UserException(
          "y holds classes in one data set, and real values in another; give it one type");
    } else if (names.equals(classes)) {
      return this;
    }
    int[] numbers = classes.stream().mapToInt(names::indexOf).toArray();
    float[][] renumbered = new float[size()][];
    for (int row = 0; row < size(); row++) {
      int own = (int) target(row);
      if (numbers[own] < 0) {
        throw new UserException(
            "the model is not trained for the class \"%s\"; spell it as in the training data, or leave its rows out"
                .formatted(Escape.excerpt(classes.get(own))));
      }
      renumbered[row] = new float[] {(float) numbers[own]};
    }
    return new ArrayDataset(inputs, renumbered, names, unscaledShape, sources);
  }

  /** Returns one raw input value. */
  @Internal
  public float input(int row, int column) {
    return inputs[row][column];
  }

  @Override
  public DataShape shape() {
    // This is not checked earlier, since test examples may all be of one class
    if (classes.size() == 1) {
      throw new UserException(
          "y has only the class \"%s\"; add examples of another"
              .formatted(Escape.excerpt(classes.get(0))));
    }
    return new DataShape(
        isTable() ? ImmutableList.of(inputs[0].length) : unscaledShape,
        classes.size(),
        targets[0].length);
  }

  @Override
  public Schema schema() {
    Schema plain = Schema.of(shape());
    return classes.isEmpty()
        ? plain
        : new Schema(plain.inputs(), new Label.Classes(plain.label().name(), classes));
  }

  @Override
  public int size() {
    return inputs.length;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    System.arraycopy(inputs[index], 0, batch.inputs(), slot * inputs[0].length, inputs[0].length);
    System.arraycopy(
        targets[index], 0, batch.targets(), slot * targets[0].length, targets[0].length);
  }

  @Override
  public float target(int index) {
    return targets[index][0];
  }

  @Internal
  @Override
  public Optional<RowSources> rowSources() {
    return sources;
  }

  @Override
  public ArrayDataset subset(int[] indices) {
    Preconditions.checkArgument(indices.length > 0, "indices: expected at least one");
    return new ArrayDataset(
        select(inputs, indices),
        select(targets, indices),
        classes,
        unscaledShape,
        sources.map(all -> all.only(indices)));
  }

  private static float[][] select(float[][] rows, int[] indices) {
    return IntStream.of(indices).mapToObj(index -> rows[index]).toArray(float[][]::new);
  }

  @Override
  public DatasetFingerprint fingerprint() {
    Hasher contents = Hashing.murmur3_128().newHasher();
    for (float[] row : Iterables.concat(Arrays.asList(inputs), Arrays.asList(targets))) {
      for (float value : row) {
        contents.putFloat(value);
      }
    }
    sources.ifPresent(all -> all.addTo(contents));
    return DatasetFingerprint.of(this, classes, contents.putBoolean(isTable()).hash());
  }
}
