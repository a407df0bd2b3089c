package dev.garrison.core.cli;

import dev.garrison.core.OptionValues;
import dev.garrison.core.cli.Option.Arity;
import dev.garrison.core.cli.Option.Parser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.commons.cli.Options;

/**
 * Options in the order of their help. Each method that returns an {@link Option} declares it. One
 * thread fills a set, and then it is thread-safe.
 */
public class OptionSet {
  /** The option that every command has. */
  public static final Option<String> HELP =
      new Option<>("help", Arity.OPTIONAL, "", "show this help and exit", Parsers::text)
          .letter("h");

  private record Entry(Option<?> option, String group) {}

  private final List<Entry> entries = new ArrayList<>();
  private String group = "";

  /** With {@code --help}. */
  public static OptionSet withHelp() {
    return new OptionSet().with(HELP);
  }

  /** The help lists the options from here on under a heading. */
  public OptionSet group(String heading) {
    group = heading;
    return this;
  }

  /** The help does not list the options from here on. */
  public OptionSet unlisted() {
    return group(PlacedOption.UNLISTED);
  }

  /** Adds options that are declared elsewhere. */
  public final OptionSet with(Option<?>... options) {
    for (Option<?> option : options) {
      entries.add(new Entry(option, group));
    }
    return this;
  }

  /** Adds the options of another set, which keep any headings of their own. */
  public OptionSet with(OptionSet others) {
    for (Entry entry : others.entries) {
      entries.add(entry.group.isEmpty() ? new Entry(entry.option, group) : entry);
    }
    return this;
  }

  /** An option that stands for itself. */
  public Option<Boolean> flag(String name, String help) {
    return add(name, Arity.NONE, "", OptionValues::has, help);
  }

  /** An option with any text as its value. */
  public Option<String> one(String name, String value, String help) {
    return one(name, value, Parsers::text, help);
  }

  /** An option with one value. */
  public <T> Option<T> one(String name, String value, Parser<T> parser, String help) {
    return add(name, Arity.ONE, value, parser, help);
  }

  /** An option with one value, whose parser needs only the text. */
  public <T> Option<T> parsed(String name, String value, Function<String, T> parser, String help) {
    return one(name, value, (given, option) -> parser.apply(Parsers.text(given, option)), help);
  }

  /** An option with any number of texts. */
  public Option<List<String>> many(String name, String value, String help) {
    return many(name, value, OptionValues::all, help);
  }

  /** An option with any number of values. */
  public <T> Option<T> many(String name, String value, Parser<T> parser, String help) {
    return add(name, Arity.MANY, value, parser, help);
  }

  /** An option with an integer that is at least {@code least}. */
  public Option<Integer> integer(String name, String value, int least, String help) {
    return integer(name, value, least, Integer.MAX_VALUE, help);
  }

  /** An option with an integer from {@code least} to {@code most}. */
  public Option<Integer> integer(String name, String value, int least, int most, String help) {
    return one(name, value, Parsers.integer(least, most), help);
  }

  /** An option with an integer of 64 bits. */
  public Option<Long> whole(String name, String value, String help) {
    return one(name, value, Parsers::whole, help);
  }

  /** An option with a finite number. */
  public Option<Double> real(String name, String value, String help) {
    return one(name, value, Parsers::number, help);
  }

  /** An option with a finite number from 0 on. */
  public Option<Double> notNegative(String name, String value, String help) {
    return one(name, value, Parsers.real(number -> number >= 0, "a number >= 0"), help);
  }

  /** An option with a number from 0 on and below 1. */
  public Option<Double> fraction(String name, String value, String help) {
    return one(name, value, Parsers::fraction, help);
  }

  /** An option with a time, like 90s or 2h. */
  public Option<Duration> duration(String name, String value, String help) {
    return one(name, value, Parsers::duration, help);
  }

  /** An option with a path, for which {@code -} stands for none. */
  public Option<Path> path(String name, String value, String help) {
    return one(name, value, Parsers::path, help).unsetBy(Option.NO_PATH);
  }

  private <T> Option<T> add(String name, Arity arity, String value, Parser<T> parser, String help) {
    Option<T> option = new Option<>(name, arity, value, help, parser);
    with(option);
    return option;
  }

  /** The names of all options so far. */
  public Set<String> names() {
    Set<String> names = new LinkedHashSet<>();
    entries.forEach(entry -> names.addAll(entry.option.names()));
    return names;
  }

  /** All options so far for Commons CLI, in a new object. */
  public Options options() {
    Options all = new Options();
    entries.forEach(entry -> PlacedOption.of(entry.option, entry.group).forEach(all::addOption));
    return all;
  }
}
