package dev.garrison.tools.plot;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Doubles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Parsers;
import dev.garrison.tools.signsgd.Method;
import dev.garrison.tools.signsgd.Study;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Selects runs by further settings, if several runs match a figure's own ones.
 *
 * @param allowed the allowed values by option; a missing option allows all values
 */
record RunFilter(ImmutableMap<String, ImmutableSet<Double>> allowed) {
  /** The settings that the options filter by. */
  static final ImmutableMap<String, ToDoubleFunction<Study>> VALUES =
      ImmutableMap.of(
          "lr", Study::lr,
          "lr-decay-step", Study::decayStep,
          "lr-decay-rate", Study::decayRate,
          "momentum", Study::momentum,
          "weight-decay", Study::weightDecay,
          "epochs", Study::epochs,
          "seed", Study::seed);

  /** An option for each of those settings. */
  static final ImmutableList<Option<ImmutableSet<Double>>> OPTIONS =
      VALUES.keySet().stream()
          .map(name ->
              new OptionSet()
                  .one(name, "LIST", RunFilter::numbers, "only runs with one of these values"))
          .collect(ImmutableList.toImmutableList());

  static RunFilter read(Arguments arguments) {
    ImmutableMap.Builder<String, ImmutableSet<Double>> allowed = ImmutableMap.builder();
    for (Option<ImmutableSet<Double>> option : OPTIONS) {
      option.find(arguments).ifPresent(numbers -> allowed.put(option.name(), numbers));
    }
    return new RunFilter(allowed.buildOrThrow());
  }

  private static ImmutableSet<Double> numbers(OptionValues given, String option) {
    String list = Parsers.text(given, option);
    ImmutableSet.Builder<Double> numbers = ImmutableSet.builder();
    for (String text : list.split(",", -1)) {
      Double number = Doubles.tryParse(text.trim());
      if (number == null) {
        throw UserException.option(
            option, "expected numbers between commas, got \"%s\"".formatted(list));
      }
      numbers.add(number);
    }
    return numbers.build();
  }

  /** Whether an option has an effect with an optimizer. */
  static boolean concerns(String name, Method optimizer) {
    return switch (name) {
      case "momentum" -> optimizer.hasMomentum();
      case "weight-decay" -> optimizer.hasWeightDecay();
      default -> true;
    };
  }

  boolean allow(Study study) {
    return allowed.entrySet().stream()
        .allMatch(filter ->
            !concerns(filter.getKey(), study.optimizer())
                || filter.getValue().contains(VALUES.get(filter.getKey()).applyAsDouble(study)));
  }

  /** The filter as a part of a file name; empty if it allows all runs. */
  String label() {
    return allowed.entrySet().stream()
        .map(filter ->
            filter.getValue().stream()
                .map(Study::plain)
                .collect(Collectors.joining("_", "-" + filter.getKey(), "")))
        .collect(Collectors.joining());
  }
}
