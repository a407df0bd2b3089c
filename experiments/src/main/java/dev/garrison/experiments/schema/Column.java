package dev.garrison.experiments.schema;

import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.internal.TableLimits;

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

  /**
   * Free text, whose words are hashed into a fixed number of inputs. An empty cell is all zeros.
   *
   * @param name of the column
   * @param width the number of hash buckets
   */
  record Text(String name, int width) implements Column {
    /** Checks the number of buckets. */
    public Text {
      if (width < 1 || width > TableLimits.INPUTS) {
        throw new IllegalArgumentException(
            "buckets: expected 1 to %d, got %d".formatted(TableLimits.INPUTS, width));
      }
    }
  }
}
