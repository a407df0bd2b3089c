package dev.garrison.runner.options;

import com.google.common.primitives.Doubles;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.cli.Option.Arity;
import dev.garrison.core.cli.Option.Parser;
import dev.garrison.core.cli.Parsers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The options under one heading of the help. Each method that returns one declares it. */
public final class OptionGroup {
  private final String heading;
  private final Scope usual;
  private final List<RunOption<?>> options = new ArrayList<>();

  OptionGroup(String heading, Scope usual) {
    this.heading = heading;
    this.usual = usual;
  }

  public String heading() {
    return heading;
  }

  /** In the order of their declarations. */
  public Stream<RunOption<?>> options() {
    return options.stream();
  }

  RunOption<Boolean> flag(String name, String help) {
    return add(name, Arity.NONE, "", help, OptionValues::has);
  }

  RunOption<String> text(String name, String value, String help) {
    return one(name, value, Parsers::text, help);
  }

  RunOption<String> maybe(String name, String value, String help) {
    return add(name, Arity.OPTIONAL, value, help, Parsers::text);
  }

  RunOption<List<String>> many(String name, String value, String help) {
    return add(name, Arity.MANY, value, help, OptionValues::all);
  }

  <T> RunOption<T> many(String name, String value, Parser<T> parser, String help) {
    return add(name, Arity.MANY, value, help, parser);
  }

  RunOption<Integer> integer(String name, String value, int least, String help) {
    return integer(name, value, least, Integer.MAX_VALUE, help);
  }

  RunOption<Integer> integer(String name, String value, int least, int most, String help) {
    return one(name, value, Parsers.integer(least, most), help);
  }

  RunOption<Long> whole(String name, String value, String help) {
    return one(name, value, Parsers::whole, help);
  }

  RunOption<Double> real(String name, String value, String help) {
    return one(name, value, Parsers::number, help);
  }

  /** Its value is empty for {@code -}, the default. */
  RunOption<Optional<Path>> path(String name, String value, String help) {
    return one(name, value, OptionValues::path, help).orElse(RunOption.NO_PATH);
  }

  RunOption<String> choice(String name, String words, String help) {
    return one(name, words, Parsers.choice(words), help);
  }

  RunOption<PluginSpec> plugin(String name, String help) {
    return add(name, Arity.PLUGIN, "NAME", help, Parsers::plugin);
  }

  RunOption<PluginSpec> schedule(String name, String help) {
    return add(name, Arity.PLUGIN, "NAME", help, OptionGroup::rateOrSchedule);
  }

  <T> RunOption<T> one(String name, String value, Parser<T> parser, String help) {
    return add(name, Arity.ONE, value, help, parser);
  }

  private <T> RunOption<T> add(String name, Arity arity, String value, String help, Parser<T> how) {
    RunOption<T> option = new RunOption<>(name, arity, value, help, how, usual);
    options.add(option);
    return option;
  }

  /** A number stands for a fixed learning rate. */
  private static PluginSpec rateOrSchedule(OptionValues options, String name) {
    PluginSpec given = Parsers.plugin(options, name);
    return Doubles.tryParse(given.name()) == null
        ? given
        : new PluginSpec("fixed", given.args()).with(List.of("initial-rate:" + given.name()));
  }
}
