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
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;

/** The triggers that fit a run's data, and the attack that plants them. Immutable. */
public final class TriggerSpace {
  private final PluginSpec attack;
  private final List<String> classes;
  private final List<Integer> dimensions;
  private final List<ColumnCandidates.Cell> cells;
  private final boolean hasPlainForms;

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
    attack = StandardAttacks.searchedBackdoor(registry, config.hasOneServer());
    classes = label.names();
    dimensions =
        data instanceof PythonExperiment ? pythonDimensions() : data.train().shape().input();
    cells = hasImages() ? List.of() : ColumnCandidates.of(data);
    if (!hasImages() && cells.isEmpty()) {
      throw new UserException(
          "no column that varies can be named in a trigger; rename the columns");
    }
    PluginSpec any = fallback(families().get(0));
    LocalAttacks.check(registry, any, data, 1);
    hasPlainForms =
        attack.name().equals(StandardAttacks.BACKDOOR) && canRun(registry, plain(any), data);
  }

  /** The plain backdoor poisons a share of each batch, so it cannot run with the smallest ones. */
  private static boolean canRun(PluginRegistry registry, PluginSpec plain, Experiment data) {
    if (!StandardAttacks.isBackdoor(registry, plain.name())) {
      return false;
    }
    try {
      LocalAttacks.check(registry, plain, data, 1);
      return true;
    } catch (UserException e) {
      LogManager.getLogger().info("the chosen triggers are only hidden: {}", e.getMessage());
      return false;
    }
  }

  /** Returns a family's attack, given the one for which its trigger was chosen. */
  static PluginSpec planted(TriggerFamily family, PluginSpec searched) {
    return family.isPlain() ? plain(searched) : searched;
  }

  private static PluginSpec plain(PluginSpec hidden) {
    return new PluginSpec(StandardAttacks.PLAIN_BACKDOOR, hidden.without(Set.of("persist")).args());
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

  /** Returns the {@link #families}, and then their plain forms if those differ and can run. */
  public List<TriggerFamily> withPlainForms() {
    List<TriggerFamily> searched = families();
    return Stream.of(TriggerFamily.values())
        .filter(family -> searched.contains(family.searched()))
        .filter(family -> hasPlainForms || !family.isPlain())
        .toList();
  }

  /** Returns the name of the attack that plants a family's trigger. */
  public String attackName(TriggerFamily family) {
    return planted(family, attack).name();
  }

  /** The attack that a clean run chose for a family, or any of the family if it chose none. */
  public String attack(TriggerFamily family, TriggerProbe.Result clean) {
    return Optional.ofNullable(clean.chosen().get(family.label()))
        .orElseGet(() -> planted(family, fallback(family.searched())).toString());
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
