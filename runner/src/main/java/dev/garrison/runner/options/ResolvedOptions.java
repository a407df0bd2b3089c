package dev.garrison.runner.options;

import dev.garrison.core.OptionValues;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A run's options, with what its configuration has made of some of them. One thread. */
public final class ResolvedOptions {
  final OptionValues given;
  final Abilities trainer;
  private final Map<RunOption<?>, Optional<?>> values = new HashMap<>();

  /** Starts from the values as they were given. */
  public ResolvedOptions(OptionValues given, Abilities trainer) {
    this.given = given;
    this.trainer = trainer;
  }

  /** Replaces an option's value; an empty one means that the option has no effect. */
  public ResolvedOptions with(RunOption<?> option, Optional<?> value) {
    values.put(option, value);
    return this;
  }

  Optional<?> of(RunOption<?> option) {
    return values.containsKey(option) ? values.get(option) : option.value(given);
  }
}
