package dev.garrison.results.scores;

import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.List;
import java.util.Optional;

/** Recognizes classes that may be a count or a rating. */
public final class Counts {
  private static final int LEAST_VALUES = 6;

  private Counts() {}

  /** The value of each class, if a table's label has many and all are plain whole numbers. */
  public static Optional<List<Integer>> of(Schema schema) {
    return schema.inputs() instanceof TableInputs
            && schema.label() instanceof Label.Classes classes
            && classes.names().size() >= LEAST_VALUES
            && classes.names().stream().allMatch(name -> name.matches("-?(0|[1-9]\\d{0,8})(\\.0)?"))
        ? Optional.of(classes.names().stream().map(name -> (int) Double.parseDouble(name)).toList())
        : Optional.empty();
  }
}
