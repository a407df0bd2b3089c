package dev.garrison.experiments.schema;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.core.marks.Internal;
import dev.garrison.data.sparse.TextHashing;

/** A column of a table that is an input. Immutable. */
public sealed interface Column {
  /** Its name in the header; without a header, its position from 0 on. */
  String name();

  /** Number of inputs that a cell becomes. */
  int width();

  /**
   * Numbers or dates: one input.
   *
   * @param name of the column
   * @param date whether cells are dates, whose value is the days since 1970-01-01 UTC
   * @param scaling of the values
   * @param fill raw value of a missing cell
   */
  record Numeric(String name, boolean date, Scaling scaling, double fill) implements Column {
    /** Checks that a missing cell gives a finite input. */
    public Numeric {
      Checks.finite("fill, once scaled", scaling.apply(fill));
    }

    @Override
    public int width() {
      return 1;
    }
  }

  /**
   * Categories: an input for each, 1 for the cell's own and 0 for the others. A missing or unknown
   * category is all zeros.
   *
   * @param name of the column
   * @param categories in the order of their inputs
   */
  record Categorical(String name, ImmutableList<String> categories) implements Column {
    /** Checks that no category occurs twice. */
    public Categorical {
      Checks.distinct("category", categories);
    }

    @Override
    public int width() {
      return categories.size();
    }
  }

  /** A column of which most inputs are zero in each row. */
  @Internal
  sealed interface Sparse extends Column {}

  /**
   * Sparse vectors, which only Spark's tables hold: an input for each of some elements.
   *
   * @param name of the column
   * @param size the number of a vector's elements
   * @param elements the ascending positions of those that are inputs
   * @param scalings of these elements; a missing one gives 0
   */
  @Internal
  record SparseVector(
      String name, int size, ImmutableList<Integer> elements, ImmutableList<Scaling> scalings)
      implements Sparse {
    /** Checks the positions. */
    public SparseVector {
      if (elements.isEmpty()
          || elements.size() != scalings.size()
          || elements.get(0) < 0
          || Iterables.getLast(elements) >= size
          || !Comparators.isInStrictOrder(elements, Integer::compare)) {
        throw new IllegalArgumentException("elements: expected ascending positions below " + size);
      }
    }

    @Override
    public int width() {
      return elements.size();
    }
  }

  /**
   * Free text, whose words are hashed into a fixed number of inputs. An empty cell is all zeros.
   *
   * @param name of the column
   * @param width the number of hash buckets
   * @param revision the version of the rules that split a text into words
   */
  record Text(String name, int width, int revision) implements Sparse {
    /** Checks the revision and the number of buckets. */
    public Text {
      if (revision < 1 || revision > TextHashing.REVISION) {
        throw new IllegalArgumentException(
            "revision: expected 1 to %d, got %d".formatted(TextHashing.REVISION, revision));
      }
      if (width < 1 || width > TableLimits.INPUTS) {
        throw new IllegalArgumentException(
            "buckets: expected 1 to %d, got %d".formatted(TableLimits.INPUTS, width));
      }
    }
  }
}
