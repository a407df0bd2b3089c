package dev.garrison.experiments.shards;

import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one of a shard's means is of.
 *
 * @param category empty for a number
 */
record MeanInput(String column, Optional<String> category, Scaling scaling) {
  /** The inputs whose means a manifest has. */
  static final int MOST = 100;

  /** A table's first inputs, and then a regression's target; none for images. */
  static List<MeanInput> of(Schema schema) {
    if (!(schema.inputs() instanceof TableInputs table)) {
      return List.of();
    }
    return Stream.concat(
            table.columns().stream().flatMap(MeanInput::of).limit(MOST),
            schema.label() instanceof Label.Value value
                ? Stream.of(new MeanInput(value.name(), Optional.empty(), value.scaling()))
                : Stream.empty())
        .toList();
  }

  private static Stream<MeanInput> of(Column column) {
    if (column instanceof Column.Sparse) {
      return Collections.nCopies(
          column.width(), new MeanInput(column.name(), Optional.empty(), Scaling.NONE))
          .stream();
    }
    return column instanceof Column.Numeric numeric
        ? Stream.of(new MeanInput(column.name(), Optional.empty(), numeric.scaling()))
        : ((Column.Categorical) column)
            .categories().stream()
                .map(word -> new MeanInput(column.name(), Optional.of(word), Scaling.NONE));
  }

  /** Equal for the same input under any schema. */
  List<String> key() {
    return Stream.concat(Stream.of(column), category.stream()).toList();
  }

  /** Without a scaling, nothing says how far is far. */
  boolean isScaled() {
    return !scaling.equals(Scaling.NONE);
  }
}
