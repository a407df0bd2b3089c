package dev.garrison.tools.advise.internal;

import com.google.common.collect.Iterables;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses a backdoor for a user who names none. */
final class DefaultBackdoor {
  private static final int COLUMNS = 3;

  private DefaultBackdoor() {}

  /**
   * The white square for images, and else unusual values in the first columns. Unless the attack's
   * own default fits, the target is the first class. Empty if nothing fits.
   */
  static Optional<PluginSpec> of(Experiment data, Predicate<PluginSpec> fits) {
    if (!(data.schema().label() instanceof Label.Classes classes)) {
      return Optional.empty();
    }
    PluginSpec usual = PluginSpec.of("backdoor");
    PluginSpec aimed = usual.set("target", classes.names().get(0));
    return Stream.of(usual, aimed)
        .filter(fits)
        .findFirst()
        .or(
            () ->
                cells(data)
                    .filter(cell -> fits.test(aimed.set("columns", cell)))
                    .limit(COLUMNS)
                    .reduce((some, next) -> some + "," + next)
                    .map(columns -> aimed.set("columns", columns)));
  }

  /** Numbers come first: a value beyond their range does not occur in clean data. */
  private static Stream<String> cells(Experiment data) {
    if (!(data.schema().inputs() instanceof TableInputs table)) {
      return data.train().shape().input().size() > 1
          ? Stream.empty()
          : IntStream.range(0, data.train().shape().features()).mapToObj(Integer::toString);
    }
    return table.columns().stream()
        .sorted(Comparator.comparing(Column.Categorical.class::isInstance))
        .map(
            column ->
                column instanceof Column.Categorical words
                    ? column.name() + "=" + Iterables.getLast(words.categories(), "")
                    : column.name());
  }
}
