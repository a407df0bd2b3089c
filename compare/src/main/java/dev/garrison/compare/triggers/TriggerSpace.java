package dev.garrison.compare.triggers;

import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.python.PythonArrays;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.experiments.schema.Label;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.TriggerFamily;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The triggers that fit a run's data, and the attack that plants them. Immutable. */
public final class TriggerSpace {
  private final PluginSpec attack;
  private final List<String> classes;
  private final List<Integer> dimensions;
  private final List<ColumnCandidates.Cell> cells;

  /**
   * Reads a table's training rows.
   *
   * @throws UserException with the reason if no trigger can be chosen or measured
   */
  public TriggerSpace(PluginRegistry registry, RunConfig config, Experiment data) {
    if (!(data.schema().label() instanceof Label.Classes label)
        || data.train().shape().targets() > 1
        || label.names().size() < 2) {
      throw new UserException("the examples have no single class");

    } else if (data.train().access() == ExampleAccess.STREAMED) {
      throw new UserException(
          "needs training rows at the server, which reads no shard; try it on a sample that fits in memory");
    } else if (data.test().access() == ExampleAccess.ABSENT) {
      throw new UserException("measuring it needs --test-data");
    }
    attack = StandardAttacks.strongestBackdoor(registry, config.hasOneServer());
    classes = label.names();
    dimensions =
        data instanceof PythonExperiment ? pythonDimensions() : data.train().shape().input();
    cells = hasImages() ? List.of() : ColumnCandidates.of(data);
    if (!hasImages() && cells.isEmpty()) {
      throw new UserException(
          "no column that varies can be named in a trigger; rename the columns");
    }
    LocalAttacks.check(registry, fallback(families().get(0)), data, 1);
  }

  private static List<Integer> pythonDimensions() {
    return PythonArrays.find()
        .orElseThrow(() ->
            new UserException(
                "the inputs are not arrays of finite real numbers with one shape; give trigger=FUNCTION to mark them"))
        .dimensions();
  }

  /** Whether the examples are images, and not rows. */
  public boolean hasImages() {
    return dimensions.size() == 2 || dimensions.size() == 3;
  }

  /** Those of an example, with an image's channels last. */
  public List<Integer> dimensions() {
    return dimensions;
  }

  /** The families that have a trigger for these data. */
  public List<TriggerFamily> families() {
    return hasImages()
        ? Stream.of(TriggerFamily.PATCH, TriggerFamily.DOTS, TriggerFamily.BLEND)
            .filter(family -> !images(family, 0).isEmpty())
            .toList()
        : List.of(TriggerFamily.COLUMNS, TriggerFamily.OTHER_COLUMNS);
  }

  /** The attack that a clean run chose for a family, or any of the family if it chose none. */
  public String attack(TriggerFamily family, TriggerProbe.Result clean) {
    return Optional.ofNullable(clean.chosen().get(family.label()))
        .orElseGet(() -> fallback(family).toString());
  }

  private PluginSpec fallback(TriggerFamily family) {
    return hasImages()
        ? images(family, 0).get(0)
        : columns(cells.subList(0, 1), family == TriggerFamily.COLUMNS ? 0 : 1);
  }

  List<PluginSpec> images(TriggerFamily family, int target) {
    return ImageCandidates.of(family, dimensions.get(0), dimensions.get(1), aimed(attack, target));
  }

  List<ColumnCandidates.Cell> cells() {
    return cells;
  }

  PluginSpec columns(List<ColumnCandidates.Cell> chosen, int target) {
    return aimed(attack, target)
        .set(
            "columns",
            chosen.stream()
                .map(ColumnCandidates.Cell::text)
                .sorted()
                .collect(Collectors.joining(",")));
  }

  /** A class whose name cannot be an argument is given by its position. */
  PluginSpec aimed(PluginSpec trigger, int target) {
    String name = classes.get(target);
    return trigger.set(
        "target", ColumnCandidates.canBeArgument(name) ? name : Integer.toString(target));
  }
}
