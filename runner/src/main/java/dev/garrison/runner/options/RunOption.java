package dev.garrison.runner.options;

import com.google.gson.JsonObject;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Option;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An option of a run, which also knows where it applies and how runs record it. It is completed
 * where {@link Flags} creates it, and is constant and thread-safe from then on.
 *
 * @param <T> the type of its value
 */
public final class RunOption<T> extends Option<T> {

  /** Turns an option's value into stages of the workers' update. */
  interface StageMaker<T> {
    List<PluginSpec> stages(T value, int batchSize);
  }

  final Map<Circumstance, String> refusals = new EnumMap<>(Circumstance.class);
  final Map<Circumstance, String> requirements = new EnumMap<>(Circumstance.class);
  private Scope scope;
  private Optional<Feature> feature = Optional.empty();
  private Optional<RunOption<?>> companion = Optional.empty();
  private String withoutCompanion = "";
  private List<RunOption<?>> alternatives = List.of();
  private Optional<StageMaker<T>> maker = Optional.empty();
  private Optional<Recorded> recorded = Optional.empty();
  private String key;

  RunOption(
      String name, Arity arity, String placeholder, String help, Parser<T> parser, Scope scope) {
    super(name, arity, placeholder, help, parser);
    this.key = name;
    this.scope = scope;
  }

  @Override
  public RunOption<T> orElse(Object value) {
    super.orElse(value);
    return this;
  }

  @Override
  public RunOption<T> alsoCalled(String other) {
    super.alsoCalled(other);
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

  /** Enters a value that changes the result into a run's identity, unless it is there already. */
  public void addTo(JsonObject identity, OptionValues options) {
    if (scope == Scope.RESULT && !identity.has(name())) {
      unusual(options).ifPresent(value -> identity.addProperty(name(), value.toString()));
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
    if (used.isPresent() && !needed.isGiven(options) && (companion.isPresent() || !hasDefault())) {
      throw UserException.option(
          used.get(),
          ("goes with " + needed + " " + needed.placeholder()).strip() + withoutCompanion);
    }
  }

  /** Returns a result, and names this option in a user's error on the way to it. */
  public <R> R blamedFor(Supplier<R> work) {
    try {
      return work.get();
    } catch (UserException e) {
      throw e.inOption(name());
    }
  }
}
