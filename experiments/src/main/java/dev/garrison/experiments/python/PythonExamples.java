package dev.garrison.experiments.python;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The targets of examples whose inputs stay in Python. Immutable, any thread. */
final class PythonExamples implements Dataset {
  private final DataShape shape;
  private final int first;
  private final int[] ends;
  private final HashCode contents;
  private final float[] targets;
  private final Optional<PythonExamples> plain;

  /**
   * Asks for the data sets of a part, {@code train}, {@code test}, {@code trusted} or {@code
   * validation}.
   *
   * @param first the index of its first example among all
   */
  PythonExamples(PythonConnection python, String part, DataShape shape, int first)
      throws IOException {
    this.plain = Optional.empty();
    this.shape = shape;
    this.first = first;
    python.writeText(part);
    python.flush();
    ends = python.readInts();
    contents = HashCode.fromString(python.readText());
    targets = new float[ends[ends.length - 1]];
    python.readRows(targets);
  }

  private PythonExamples(PythonExamples other, HashCode contents, Optional<PythonExamples> plain) {
    this.shape = other.shape;
    this.first = other.first;
    this.ends = other.ends;
    this.targets = other.targets;
    this.contents = contents;
    this.plain = plain;
  }

  /** Returns these examples together with their version without augmentation. */
  PythonExamples withPlain(PythonExamples same) {
    HashCode both = Hashing.combineOrdered(List.of(contents, same.contents));
    return new PythonExamples(this, both, Optional.of(same));
  }

  /** The same examples without augmentation, if the program gave them. */
  Optional<PythonExamples> plain() {
    return plain;
  }

  /** The number of data sets that lie here one after the other. */
  int owners() {
    return ends.length;
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  @Override
  public int size() {
    return targets.length;
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    float[] inputs = batch.inputs();
    inputs[ExampleField.FACTOR.at(slot)] = 1;
    inputs[ExampleField.OWNER.at(slot)] = Math.abs(Arrays.binarySearch(ends, index) + 1);
    inputs[ExampleField.INDEX_HIGH.at(slot)] = (first + index) >> 16;
    inputs[ExampleField.INDEX_LOW.at(slot)] = (first + index) & 0xffff;
    inputs[ExampleField.TRIGGER.at(slot)] = 0;
    inputs[ExampleField.POISON.at(slot)] = 0;
    batch.targets()[slot] = targets[index];
  }

  @Override
  public float target(int index) {
    return targets[index];
  }

  @Override
  public DatasetFingerprint fingerprint() {
    return DatasetFingerprint.of(this, List.of(), contents);
  }
}
