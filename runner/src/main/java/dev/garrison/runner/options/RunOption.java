package dev.garrison.runner.options;

import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * The declaration of an option. It is completed where {@link Flags} creates it, and constant from
 * then on. Any thread.
 *
 * @param <T> the type of its value
 */
public final class RunOption<T> {
  /** How many values an option takes. A plugin takes one, and more through NAME-args. */
  public enum Arity {
    NONE,
    OPTIONAL,
    ONE,
    MANY,
    PLUGIN
  }

  /** Reads the value of an option that has one, or throws {@link UserException}. */
  interface Parser<T> {
    T read(OptionValues options, String name);
  }

  /** Turns an option's value into stages of the workers' update. */
  interface StageMaker<T> {
    List<PluginSpec> stages(T value, int batchSize);
  }

  static final String NO_PATH = "-";

  final Map<Circumstance, String> refusals = new EnumMap<>(Circumstance.class);
  final Map<Circumstance, String> requirements = new EnumMap<>(Circumstance.class);
  private final String name;
  private final Arity arity;
  private final String placeholder;
  private final String help;
  private final Parser<T> parser;
  private Scope scope;
  private Optional<String> fallback = Optional.empty();
  private Optional<String> alias = Optional.empty();
  private Optional<Feature> feature = Optional.empty();
  private Optional<RunOption<?>> companion = Optional.empty();
  private String withoutCompanion = "";
  private List<RunOption<?>> alternatives = List.of();
  private Optional<StageMaker<T>> maker = Optional.empty();
  private Optional<Recorded> recorded = Optional.empty();
  private String key;
  private Optional<Function<T, String>> line = Optional.empty();

  RunOption(
      String name, Arity arity, String placeholder, String help, Parser<T> parser, Scope scope) {
    this.name = name;
    this.key = name;
    this.arity = arity;
    this.placeholder = placeholder;
    this.help = help;
    this.parser = parser;
    this.scope = scope;
  }

  /** Sets the default, as a user would write it. The help states it, unless it describes one. */
  RunOption<T> orElse(Object value) {
    fallback = Optional.of(value.toString());
    return this;
  }

  RunOption<T> alsoCalled(String other) {
    alias = Optional.of(other);
    return this;
  }

  RunOption<T> in(Scope decided) {
    scope = decided;
    return this;
  }

  RunOption<T> needs(Feature needed) {
    feature = Optional.of(needed);
    return this;
  }

  /** Has it refused without another option, whose feature it needs too. */
  RunOption<T> goesWith(RunOption<?> other) {
    companion = Optional.of(other);
    feature = other.feature;
    return this;
  }

  /** The same, with a remedy for those who have no use for the other option. */
  RunOption<T> goesWith(RunOption<?> other, String otherwise) {
    withoutCompanion = "; " + otherwise;
    return goesWith(other);
  }

  /** Has it refused beside options that say the same in another way. */
  RunOption<T> insteadOf(RunOption<?>... others) {
    alternatives = List.of(others);
    return this;
  }

  /** Has it refused in some runs, unless it has its default or is turned off. */
  RunOption<T> refusedWith(Circumstance runs, String causeAndRemedy) {
    refusals.put(runs, causeAndRemedy);
    return this;
  }

  RunOption<T> requiredWith(Circumstance runs, String why) {
    requirements.put(runs, why);
    return this;
  }

  /** Has it reach every worker, node and site as stages of the update. */
  RunOption<T> adds(StageMaker<T> stages) {
    maker = Optional.of(stages);
    return this;
  }

  /** Has it enter the identity in another way than {@link #addTo} would. */
  RunOption<T> recorded(Recorded how) {
    recorded = Optional.of(how);
    return this;
  }

  RunOption<T> recordedAs(String other, Recorded how) {
    key = other;
    return recorded(how);
  }

  /** Gives a value other than the default a line in the run's outcome. */
  RunOption<T> reports(Function<T, String> text) {
    line = Optional.of(text);
    return this;
  }

  /** Its line in the run's outcome; mostly none. */
  public Optional<String> line(OptionValues options) {
    return line.flatMap(text -> unusual(options).map(text));
  }

  /** Its name in a run's identity. */
  public String key() {
    return key;
  }

  /** What it has declared for a run's identity. */
  public Optional<?> recordedValue(ResolvedOptions run) {
    return recorded.flatMap(how -> how.value(this, run));
  }

  /** The stages that it adds to the workers' update; mostly none. */
  public List<PluginSpec> stages(OptionValues options, IntSupplier batchSize) {
    return maker
        .flatMap(one -> unusual(options).map(value -> one.stages(value, batchSize.getAsInt())))
        .orElse(List.of());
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

  public Arity arity() {
    return arity;
  }

  public String placeholder() {
    return placeholder;
  }

  public String help() {
    String value = fallback.orElse(NO_PATH);
    return value.equals(NO_PATH) || help.contains("default") ? help : help + "; default " + value;
  }

  public Scope scope() {
    return scope;
  }

  public Optional<Feature> feature() {
    return feature;
  }

  /** Whether only one of the two may be given. */
  public boolean excludes(RunOption<?> other) {
    return alternatives.contains(other) || other.alternatives.contains(this);
  }

  public boolean isGiven(OptionValues options) {
    return options.has(name);
  }

  /** Its value if one is given, whatever the default. */
  public Optional<T> find(OptionValues options) {
    return (arity == Arity.NONE ? isGiven(options) : options.text(name).isPresent())
        ? Optional.of(parser.read(options, name))
        : Optional.empty();
  }

  /** Its value, or else its default. */
  public T get(OptionValues options) {
    return value(options).orElseThrow(() -> refusal("missing"));
  }

  Optional<T> value(OptionValues options) {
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

  /** Enters a value that changes the result into a run's identity, unless it is there already. */
  public void addTo(JsonObject identity, OptionValues options) {
    if (scope == Scope.RESULT && !identity.has(name)) {
      unusual(options).ifPresent(value -> identity.addProperty(name, value.toString()));
    }
  }

  /** An error about this option. */
  public UserException refusal(String problem) {
    return UserException.option(name, problem);
  }

  /** Throws if it is given. */
  public void refuseIfGiven(OptionValues options, String problem) {
    if (isGiven(options)) {
      throw refusal(problem);
    }
  }

  /** Those of its {@link #names} that are given, unless with a negative number for "off". */
  Stream<String> used(OptionValues options) {
    return names().stream()
        .filter(one -> options.has(one) && !options.text(one).orElse("").matches("-[\\d.].*"));
  }

  void check(Circumstance run, OptionValues options) {
    if (refusals.containsKey(run)
        && unusual(options).isPresent()
        && used(options).findAny().isPresent()) {
      throw run.refusal(this, refusals.get(run));
    } else if (requirements.containsKey(run)) {
      required(options, requirements.get(run));
    }
  }

  /** The option without which it is refused. */
  public Optional<RunOption<?>> companion() {
    return companion;
  }

  /** Refuses it beside an alternative, or without what it goes with. */
  public void checkCompany(OptionValues options) {
    for (RunOption<?> other : alternatives) {
      if (isGiven(options) && other.isGiven(options)) {
        throw new UserException("%s, %s: give one of the two, not both".formatted(this, other));
      }
    }
    // Arguments need a plugin, which a default may supply
    RunOption<?> needed = companion.orElse(this);
    Optional<String> used = used(options).findFirst();
    if (used.isPresent()
        && !needed.isGiven(options)
        && (companion.isPresent() || fallback.isEmpty())) {
      throw UserException.option(
          used.get(),
          ("goes with " + needed + " " + needed.placeholder).strip() + withoutCompanion);
    }
  }

  /** As on a command line. */
  @Override
  public String toString() {
    return "--" + name;
  }
}
