package dev.garrison.core.cli;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The one declaration of an option: its name, its help, its default, and the parser that gives its
 * value a type and a range. It is completed where it is created, and is constant and thread-safe
 * from then on.
 *
 * @param <T> the type of its value
 */
public class Option<T> {
  /** How many values an option takes. A plugin takes one, and more through NAME-args. */
  public enum Arity {
    NONE,
    OPTIONAL,
    ONE,
    MANY,
    PLUGIN
  }

  /** Reads the value of an option that has one, or throws {@link UserException}. */
  @FunctionalInterface
  public interface Parser<T> {
    /** Returns the value of the option with this name. */
    T read(OptionValues options, String name);
  }

  /** The value that stands for no path. */
  public static final String NO_PATH = "-";

  private final String name;
  private final Arity arity;
  private final String placeholder;
  private final String help;
  private final Parser<T> parser;
  private Optional<String> fallback = Optional.empty();
  private Optional<String> alias = Optional.empty();
  private Optional<String> letter = Optional.empty();
  private Optional<String> unset = Optional.empty();

  /** Commands declare theirs through an {@link OptionSet}. */
  protected Option(String name, Arity arity, String placeholder, String help, Parser<T> parser) {
    this.name = name;
    this.arity = arity;
    this.placeholder = placeholder;
    this.help = help;
    this.parser = parser;
  }

  /** Sets the default, as a user would write it. The help states it, unless it describes one. */
  public Option<T> orElse(Object value) {
    fallback = Optional.of(value.toString());
    return this;
  }

  /** Gives it a second long name. */
  public Option<T> alsoCalled(String other) {
    alias = Optional.of(other);
    return this;
  }

  /** Gives it a short name. */
  public Option<T> letter(String shortName) {
    letter = Optional.of(shortName);
    return this;
  }

  /** Has a word, like {@code auto}, stand for no value. */
  public Option<T> unsetBy(String word) {
    unset = Optional.of(word);
    return this;
  }

  /** Returns the same option with another help, for a command in which it means something else. */
  public Option<T> describedAs(String otherHelp) {
    Option<T> copy = new Option<>(name, arity, placeholder, otherHelp, parser);
    copy.fallback = fallback;
    copy.alias = alias;
    copy.letter = letter;
    copy.unset = unset;
    return copy;
  }

  /** Without its two dashes. */
  public String name() {
    return name;
  }

  /** The option with a plugin's arguments. */
  public String argsName() {
    return name + "-args";
  }

  /** Its name, and {@link #argsName} for a plugin. */
  public List<String> names() {
    return arity == Arity.PLUGIN ? List.of(name, argsName()) : List.of(name);
  }

  public Optional<String> alias() {
    return alias;
  }

  Optional<String> shortName() {
    return letter;
  }

  public Arity arity() {
    return arity;
  }

  public boolean isSwitch() {
    return arity == Arity.NONE;
  }

  public boolean takesSeveral() {
    return arity == Arity.MANY;
  }

  protected boolean hasDefault() {
    return fallback.isPresent();
  }

  public String placeholder() {
    return placeholder;
  }

  public String help() {
    String value = fallback.orElse(NO_PATH);
    return value.equals(NO_PATH) || help.contains("default") ? help : help + "; default " + value;
  }

  public boolean isGiven(OptionValues options) {
    return options.has(name);
  }

  /** Its value if one is given, whatever the default. */
  public Optional<T> find(OptionValues options) {
    Optional<String> text = options.text(name);
    boolean hasValue = isSwitch() ? isGiven(options) : text.isPresent() && !text.equals(unset);
    return hasValue ? Optional.of(parser.read(options, name)) : Optional.empty();
  }

  /** Its value, or else its default. That is false for a switch, and empty for a list. */
  public T get(OptionValues options) {
    Optional<T> value = value(options);
    if (value.isEmpty() && (isSwitch() || takesSeveral())) {
      return parser.read(options, name);
    }
    return value.orElseThrow(() -> refusal("missing"));
  }

  /** Its value, or else its default if it has one. */
  public Optional<T> value(OptionValues options) {
    return find(options).or(() -> usual(options));
  }

  /** Its value if that is not the default. */
  public Optional<T> unusual(OptionValues options) {
    return find(options).filter(value -> !usual(OptionValues.none()).equals(Optional.of(value)));
  }

  private Optional<T> usual(OptionValues options) {
    return fallback.map(text -> parser.read(options.with(name, text), name));
  }

  /** Its value; without one, an error that says what to do. */
  public T required(OptionValues options, String remedy) {
    return find(options).orElseThrow(() -> refusal("missing").withRemedy(remedy));
  }

  /** Its value or its default as it is written, unchecked, to quote it or to pass it on. */
  public String text(OptionValues options) {
    return options.text(name).or(() -> fallback).orElseThrow(() -> refusal("missing"));
  }

  /** An error about this option. */
  public UserException refusal(String problem) {
    return UserException.option(name, problem);
  }

  /** An error about a value of this option. */
  public UserException refusal(Object value, String problem) {
    return UserException.option(name, value, problem);
  }

  /** An error that says what the value should have been. */
  public UserException expected(String expected, Object value) {
    return UserException.expected(name, expected, value);
  }

  /** Throws if it is given. */
  public void refuseIfGiven(OptionValues options, String problem) {
    if (isGiven(options)) {
      throw refusal(problem);
    }
  }

  /** Throws for the first of some options that is given. */
  public static void refuseAny(OptionValues options, String problem, Option<?>... refused) {
    for (Option<?> option : refused) {
      option.refuseIfGiven(options, problem);
    }
  }

  /** Throws for the first given option that is none of these. */
  public static void refuseOthers(OptionValues options, String problem, Option<?>... allowed) {
    for (String given : options.given()) {
      if (Arrays.stream(allowed).noneMatch(option -> option.name.equals(given))) {
        throw UserException.option(given, problem);
      }
    }
  }

  /** Throws if both this option and the other are given. */
  public void refuseBeside(Option<?> other, OptionValues options) {
    if (isGiven(options) && other.isGiven(options)) {
      throw new UserException(this + ", " + other + ": give one of the two");
    }
  }

  /** As on a command line. */
  @Override
  public String toString() {
    return "--" + name;
  }
}
