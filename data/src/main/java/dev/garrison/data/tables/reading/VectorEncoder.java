package dev.garrison.data.tables.reading;

import com.google.common.base.Preconditions;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.sparse.VectorCell;
import dev.garrison.experiments.schema.Column;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** Turns the sparse vectors of a column into a model's inputs. Immutable. */
public final class VectorEncoder {
  /** Why another kind of cell is refused. It follows the column's name. */
  public static final String ONLY_ON_SPARK =
      "held sparse vectors in training, which only Spark supplies; predict with GarrisonModel.transform";

  private final Column.SparseVector column;
  private final int[] elements;

  /** The inputs that a vector of zeros gives, which are those of the few centred elements. */
  private final SortedMap<Integer, Float> ofZeros = new TreeMap<>();

  VectorEncoder(Column.SparseVector column) {
    this.column = column;
    elements = Ints.toArray(column.elements());
    for (int input = 0; input < elements.length; input++) {
      if (column.scalings().get(input).mean() != 0) {
        ofZeros.put(input, column.scalings().get(input).apply(0));
      }
    }
  }

  /**
   * Encodes a cell.
   *
   * @throws IllegalArgumentException with the rest of a sentence about the column
   */
  SparseCell encode(Object cell) {
    if (!(cell instanceof VectorCell vector)) {
      throw new IllegalArgumentException(ONLY_ON_SPARK);
    }
    Preconditions.checkArgument(
        vector.size() == column.size(),
        "had %s elements in training; give it the same features",
        column.size());
    SortedMap<Integer, Float> inputs = new TreeMap<>(ofZeros);
    for (int k = 0; k < vector.indices().length; k++) {
      int input = Arrays.binarySearch(elements, vector.indices()[k]);
      if (input >= 0) {
        float value =
            Double.isNaN(vector.values()[k])
                ? 0
                : column.scalings().get(input).apply(vector.values()[k]);
        Preconditions.checkArgument(
            Float.isFinite(value),
            "is too large to compute with in element %s; correct it",
            elements[input]);
        inputs.put(input, value);
      }
    }
    return new SparseCell(Ints.toArray(inputs.keySet()), Floats.toArray(inputs.values()));
  }
}
