package dev.garrison.runner.options;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a run's trainer or transport supports. Immutable. */
public final class Abilities {
  /** Trainers and transports are built from a configuration, so this layer cannot link to them. */
  private static final String KINDS = "dev.garrison.runner.training.Kinds";

  private static final Supplier<List<PluginDescription>> TRAINERS = bundled(Flags.TRAINER);
  private static final Supplier<List<PluginDescription>> TRANSPORTS = bundled(HostFlags.TRANSPORT);

  private final RunOption<PluginSpec> role;
  private final String name;
  private final Optional<List<Feature>> declared;

  private Abilities(RunOption<PluginSpec> role, String name, Class<?> type) {
    this.role = role;
    this.name = name;
    this.declared =
        Optional.ofNullable(type.getAnnotation(Supports.class)).map(all -> List.of(all.value()));
  }

  /** Those of a plugin that {@link Flags#TRAINER} or {@link HostFlags#TRANSPORT} names. */
  public static Abilities of(RunOption<PluginSpec> role, PluginDescription plugin) {
    return new Abilities(role, plugin.name(), plugin.type());
  }

  /**
   * Those of the trainer that options name. One that is not on this machine declares nothing: the
   * run may be meant for another, and checks again when it starts.
   */
  public static Abilities ofTrainer(OptionValues options) {
    String name = Flags.TRAINER.get(options).name();
    boolean mayBeOwn = Flags.PLUGINS.isGiven(options) && Flags.TRAINER.isGiven(options);
    for (PluginDescription trainer : TRAINERS.get()) {
      if (trainer.name().equals(name) && !mayBeOwn) {
        return of(Flags.TRAINER, trainer);
      }
    }
    try (PluginRegistry registry = pluginsAtHand(options)) {
      return of(Flags.TRAINER, registry.describe(kind(Flags.TRAINER), name));
    } catch (UserException reportedAtTheStart) {
      return new Abilities(Flags.TRAINER, name, Object.class);
    }
  }

  /** The bundled plugins, and those of {@code --plugins} that are on this machine. */
  public static PluginRegistry pluginsAtHand(OptionValues options) {
    return PluginRegistry.load(
        kinds(), Flags.plugins(options).stream().filter(Files::exists).toList());
  }

  /** Whether the class says itself that it has a feature. */
  public boolean declares(Feature feature) {
    return declared.orElse(List.of()).contains(feature);
  }

  /** Whether the class is no obstacle to a feature. */
  public boolean allows(Feature feature) {
    boolean assumed =
        feature.compareTo(isTrainer() ? Feature.ADDRESS_BOOK : Feature.BUFFERING) <= 0;
    return !(isTrainer() ? feature.concernsTrainers() : feature.concernsTransports())
        || (declared.isPresent() ? declares(feature) : assumed);
  }

  /** Refuses the first option that needs a feature which the class lacks. */
  public void check(OptionValues options) {
    OptionValues active = options.without(idleArguments(options));
    Flags.all().forEach(option -> check(option, active));
  }

  /**
   * The given options with arguments for a plugin that this trainer does not build. A release
   * ignored them, so they are not refused.
   */
  public ImmutableSet<String> idleArguments(OptionValues options) {
    return Stream.of(
            Flags.AGGREGATOR,
            Flags.OPTIMIZER,
            Flags.CODEC,
            Flags.STATE_AGGREGATOR,
            Flags.ASSIGNMENT)
        .filter(option -> isTrainer() && !option.isGiven(options) && options.has(option.argsName()))
        // The rule has no default that its arguments could go to
        .filter(option ->
            option.equals(Flags.AGGREGATOR)
                ? !declares(Feature.SERVER_RULE)
                : !allows(option.feature().orElseThrow()))
        .map(RunOption::argsName)
        .collect(ImmutableSet.toImmutableSet());
  }

  void check(RunOption<?> option, OptionValues options) {
    if (option.equals(Flags.MAX_WAIT) && HostFlags.PEERS.isGiven(options)) {
      // A peer waits for its neighbours as a server does for its workers
      return;
    }
    option.used(options).forEach(used -> option.feature().ifPresent(one -> require(one, used, "")));
  }

  /**
   * Refuses an option if the class lacks a feature.
   *
   * @param value the value that needs the feature; empty if all do
   */
  public void require(Feature feature, String option, String value) {
    if (allows(feature)) {
      return;
    }
    String others =
        (isTrainer() ? TRAINERS : TRANSPORTS)
            .get().stream()
                .filter(plugin -> of(role, plugin).declares(feature))
                .map(PluginDescription::name)
                .collect(Collectors.joining(" or "));
    String problem = "has no meaning with %s %s".formatted(role, name);
    throw (value.isEmpty()
            ? UserException.option(option, problem)
            : UserException.option(option, value, problem))
        .withRemedy("leave it out: it goes with %s %s".formatted(role, others))
        // Tells a sweep that the values do not go together, so that it skips the cell
        .because(new IllegalArgumentException(name + " lacks " + feature));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Abilities that
        && role.equals(that.role)
        && name.equals(that.name)
        && declared.equals(that.declared);
  }

  @Override
  public int hashCode() {
    return Objects.hash(role, name, declared);
  }

  private boolean isTrainer() {
    return role.equals(Flags.TRAINER);
  }

  private static Supplier<List<PluginDescription>> bundled(RunOption<PluginSpec> role) {
    return Suppliers.memoize(() -> {
      try (PluginRegistry registry = PluginRegistry.load(List.of(kind(role)), List.of())) {
        return registry.list(kind(role));
      }
    });
  }

  private static PluginKind<?> kind(RunOption<PluginSpec> role) {
    return kinds().stream().filter(kind -> kind.name().equals(role.name())).findAny().orElseThrow();
  }

  private static List<PluginKind<?>> kinds() {
    try {
      List<?> all = (List<?>) Class.forName(KINDS).getField("ALL").get(null);
      return all.stream().<PluginKind<?>>map(kind -> (PluginKind<?>) kind).toList();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(KINDS, e);
    }
  }
}
