package dev.garrison.tools.advise.internal;

import com.google.common.collect.Iterables;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.internal.sites.AbsentExamples;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.options.internal.Flags;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the backdoor of a race. One that fails against the average would flatter every defence.
 */
final class Backdoors {
  /** The least gain over the baseline at which a backdoor has worked. */
  static final double WORKS = 0.1;

  private static final int COLUMNS = 3;

  /** A clean model may answer one class for the trigger anyway, but not two. */
  private static final int TARGETS = 2;

  private final AdviceOptions options;
  private final List<PluginSpec> choices = new ArrayList<>();
  private String verdict = "the examples have no single class";

  /**
   * Takes the user's backdoor, or else the white square for images, and unusual values in the first
   * columns for other data.
   *
   * @param check throws a {@link UserException} for one that does not fit
   */
  Backdoors(AdviceOptions options, Experiment data, Consumer<PluginSpec> check) {
    this.options = options;
    if (data.test() instanceof AbsentExamples) {
      verdict = "measuring it needs --test-data";
      if (options.backdoor().isPresent() || options.maxSuccess().isPresent()) {
        throw Flags.TEST_DATA.refusal(
            "missing; a backdoor's success is measured on the server's examples");
      }
    } else if (options.backdoor().isPresent()) {
      try {
        check.accept(options.backdoor().get());
      } catch (UserException e) {
        throw e.inOption("backdoor");
      }
      choices.add(options.backdoor().get());
    } else if (data.schema().label() instanceof Label.Classes classes) {
      for (String target : Iterables.limit(classes.names(), TARGETS)) {
        PluginSpec aimed = PluginSpec.of("backdoor").set("target", target);
        Optional.of(aimed)
            .filter(spec -> fits(spec, check))
            .or(
                () ->
                    cells(data)
                        .filter(cell -> fits(aimed.set("columns", cell), check))
                        .limit(COLUMNS)
                        .reduce((some, next) -> some + "," + next)
                        .map(columns -> aimed.set("columns", columns)))
            .ifPresent(choices::add);
      }
    }
    if (choices.isEmpty()) {
      giveUp(verdict);
    }
  }

  private boolean fits(PluginSpec spec, Consumer<PluginSpec> check) {
    try {
      // As text, which is how the runs get it
      check.accept(PluginSpec.parse(spec.toString()));
      return true;
    } catch (UserException e) {
      verdict = e.getMessage();
      return false;
    }
  }

  /** Numbers come first: a value beyond their range does not occur in clean data. */
  private static Stream<String> cells(Experiment data) {
    if (!(data.schema().inputs() instanceof TableInputs table)) {
      DataShape shape = data.train().shape();
      return shape.input().size() > 1
          ? Stream.empty()
          : IntStream.range(0, shape.features()).mapToObj(Integer::toString);
    }
    return table.columns().stream()
        .sorted(Comparator.comparing(Column.Categorical.class::isInstance))
        .map(
            column ->
                column instanceof Column.Categorical words
                    ? column.name() + "=" + Iterables.getLast(words.categories(), "")
                    : column.name());
  }

  private void giveUp(String reason) {
    if (options.maxSuccess().isPresent()) {
      throw UserException.option(
          "max-attack-success", reason + "; it needs a --backdoor that works, or more steps");
    }
    verdict = "No backdoor was tested: " + reason + ".";
  }

  List<PluginSpec> choices() {
    return choices;
  }

  /**
   * The choice that gains most against the average, if that works. A rate is NaN if its run did not
   * end well and in time.
   */
  Optional<PluginSpec> choose(
      ToDoubleFunction<PluginSpec> success, ToDoubleFunction<PluginSpec> baseline) {
    if (choices.isEmpty()) {
      return Optional.empty();
    }
    ToDoubleFunction<PluginSpec> gain =
        spec -> success.applyAsDouble(spec) - baseline.applyAsDouble(spec);
    Optional<PluginSpec> best =
        choices.stream()
            .filter(spec -> !Double.isNaN(gain.applyAsDouble(spec)))
            .max(Comparator.comparingDouble(gain));
    String found =
        best.map(
                spec ->
                    String.format(
                        Locale.ROOT,
                        "against the average, %s reaches %.1f%% from a baseline of %.1f%%",
                        spec,
                        100 * success.applyAsDouble(spec),
                        100 * baseline.applyAsDouble(spec)))
            .orElse("its trial against the average gave no rate within the budget");
    verdict = "The backdoor works: " + found + ".";
    if (best.isEmpty() || gain.applyAsDouble(best.get()) < WORKS) {
      giveUp(found);
      return Optional.empty();
    }
    return best;
  }

  /** A sentence on what {@link #choose} found. */
  String verdict() {
    return verdict;
  }
}
