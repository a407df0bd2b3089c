package dev.garrison.core;

import com.google.common.collect.ImmutableClassToInstanceMap;
import dev.garrison.core.marks.Internal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a host provides to a plugin's constructor, by exact parameter type. Immutable.
 *
 * @param values by type
 */
public record Bindings(ImmutableClassToInstanceMap<Object> values) {
  /** A value that travels with a run's registry, but is not meant for plugins. */
  @Internal
  public interface HostsOwn {}

  /** Nothing. */
  public static Bindings none() {
    return new Bindings(ImmutableClassToInstanceMap.of());
  }

  /** These and one more; a type is bound at most once. */
  public <T> Bindings with(Class<T> type, T value) {
    return new Bindings(
        ImmutableClassToInstanceMap.builder().putAll(values).put(type, value).build());
  }

  /** These, and the others' values of all further types. */
  public Bindings over(Bindings others) {
    Map<Class<?>, Object> all = new HashMap<>(others.values);
    all.putAll(values);
    return new Bindings(ImmutableClassToInstanceMap.builder().putAll(all).build());
  }

  Optional<Object> get(Class<?> type) {
    return Optional.ofNullable(values.get(type));
  }

  String types() {
    return values.isEmpty()
        ? "nothing"
        : values.keySet().stream()
            .filter(type -> !HostsOwn.class.isAssignableFrom(type))
            .map(Class::getSimpleName)
            .sorted()
            .collect(Collectors.joining(", "));
  }
}
