package dev.garrison.core.checks;

import dev.garrison.core.bytecode.UserCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the fields of a plugin, and finds its random generators, by reflection. */
final class PluginFields {
  private static final int MAX_DEPTH = 4;
  private static final int MAX_ELEMENTS = 64;

  /** Matches the generators of Commons Math, Commons RNG and their like. */
  private static final Pattern GENERATOR =
      Pattern.compile("(?!dev\\.garrison\\.).*(\\.(random|rng)\\..*|Random|Rng|RNG)");

  private PluginFields() {}

  /** Returns the generators that an instance holds, in a fixed order. */
  static List<Object> generators(Object plugin) {
    return children(plugin).flatMap(child -> generators(child, MAX_DEPTH)).toList();
  }

  private static Stream<Object> generators(Object value, int depth) {
    if (value instanceof RandomGenerator
        || GENERATOR.matcher(value.getClass().getName()).matches()) {
      return Stream.of(value);
    }
    // What Garrison provides leads to the run's own generators.
    return depth == 0 || !UserCode.isOutside(value.getClass())
        ? Stream.empty()
        : children(value).flatMap(child -> generators(child, depth - 1));
  }

  static boolean hasGenerator(Collection<Object> values) {
    return values.stream().flatMap(value -> generators(value, 1)).findAny().isPresent();
  }

  /** Returns the non-null fields of an object. */
  static Map<Field, Object> ofInstance(Object instance) {
    return values(instance.getClass(), instance);
  }

  /** Returns the non-null static fields of some classes, without those that tools have added. */
  static Map<Field, Object> ofClasses(Collection<Class<?>> types) {
    Map<Field, Object> fields = new LinkedHashMap<>();
    types.forEach(type -> fields.putAll(values(type, null)));
    fields.keySet().removeIf(Field::isSynthetic);
    return fields;
  }

  private static Stream<?> children(Object value) {
    Stream<?> children =
        switch (value) {
          case Object[] array -> Arrays.stream(array);
          case Collection<?> items -> items.stream();
          case Map<?, ?> map -> map.values().stream();
          default -> values(value.getClass(), value).values().stream();
        };
    return children.limit(MAX_ELEMENTS).filter(Objects::nonNull);
  }

  /** Reads the non-null fields of an instance, or the static ones if the instance is null. */
  private static Map<Field, Object> values(Class<?> type, Object instance) {
    Map<Field, Object> values = new LinkedHashMap<>();
    try {
      for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
        for (Field field : owner.getDeclaredFields()) {
          if (Modifier.isStatic(field.getModifiers()) == (instance == null)
              && field.trySetAccessible()) {
            Optional.ofNullable(field.get(instance)).ifPresent(value -> values.put(field, value));
          }
        }
      }
      return values;
    } catch (IllegalAccessException | LinkageError e) {
      // A field may have the type of an optional library that is absent. The plugin still works.
      return Map.of();
    }
  }
}
