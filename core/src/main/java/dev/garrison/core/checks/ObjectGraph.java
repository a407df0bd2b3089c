package dev.garrison.core.checks;

import com.google.common.collect.Multimap;
import com.google.common.collect.Sets;
import com.google.common.collect.Table;
import dev.garrison.core.Stateful;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/**
 * Walks what a plugin's fields hold: arrays, common containers, and objects of the user's classes.
 * Other objects, like loggers and Garrison's own, lead to the whole run, and are not entered.
 */
record ObjectGraph(Class<?> pluginType) {
  /** Matches the types in which plugins get their rows. They are in modules above this one. */
  private static final Pattern ROW_HOLDER =
      Pattern.compile("dev\\.garrison\\..*\\.(Proposals|Neighbourhood|AdversaryView|PeerView)");

  /** Returns the roots and all that they hold, each object once. */
  List<Object> reachable(Collection<?> roots) {
    Set<Object> seen = Sets.newIdentityHashSet();
    List<Object> found = new ArrayList<>();
    roots.stream().filter(seen::add).forEach(found::add);
    for (int next = 0; next < found.size(); next++) {
      children(found.get(next)).stream().filter(seen::add).forEach(found::add);
    }
    return found;
  }

  /** Returns whether a value holds real numbers, as a rule's memory does and a counter does not. */
  boolean holdsFloats(Object root) {
    return reachable(List.of(root)).stream()
        .anyMatch(value ->
            value instanceof float[]
                || value instanceof double[]
                || value instanceof Float
                || value instanceof Double);
  }

  /** Hashes the contents of a value. */
  int hash(Object root) {
    return reachable(List.of(root)).stream().map(this::shallowHash).toList().hashCode();
  }

  private int shallowHash(Object value) {
    int children = children(value).size();
    if (children > 0 || isEntered(value)) {
      return children;
    } else if (value instanceof Number number) {
      return Double.hashCode(number.doubleValue());
    } else if (value instanceof Stateful bundledRule) {
      return hash(bundledRule.state());
    }
    return Arrays.deepHashCode(new Object[] {value});
  }

  /** Returns whether the walk reads an object's fields. */
  boolean isEntered(Object value) {
    Class<?> type = value.getClass();
    boolean isUsers =
        Objects.equals(pluginType.getClassLoader(), ObjectGraph.class.getClassLoader())
            ? type.getProtectionDomain().equals(pluginType.getProtectionDomain())
            : Objects.equals(type.getClassLoader(), pluginType.getClassLoader());
    return isUsers || ROW_HOLDER.matcher(type.getName()).matches();
  }

  private List<?> children(Object value) {
    try {
      return contents(value).orElse(List.of()).stream().filter(Objects::nonNull).toList();
    } catch (ConcurrentModificationException e) {
      // Another thread is changing the container. A new object gives it a new hash.
      return List.of(e);
    }
  }

  /**
   * Returns whether a value may hold anything, as a ThreadLocal does, and the walk cannot read it.
   */
  boolean isOpaqueContainer(Object value) {
    boolean isGeneric = value.getClass().getTypeParameters().length > 0;
    return isGeneric && !(value instanceof Class<?>) && contents(value).isEmpty();
  }

  /** Returns what a value holds, or no collection if the walk cannot read it. */
  private Optional<Collection<?>> contents(Object value) {
    return switch (value) {
      case Object[] array -> Optional.of(Arrays.asList(array));
      case Collection<?> items -> Optional.of(items);
      case Map<?, ?> map -> Optional.of(List.of(map.keySet(), map.values()));
      case Map.Entry<?, ?> entry -> Optional.of(Arrays.asList(entry.getKey(), entry.getValue()));
      case Multimap<?, ?> map -> Optional.of(map.values());
      case Table<?, ?, ?> table -> Optional.of(table.values());
      case Optional<?> optional -> Optional.of(optional.stream().toList());
      case AtomicReference<?> reference -> Optional.of(Collections.singleton(reference.get()));
      case FloatBuffer buffer when buffer.hasArray() -> Optional.of(List.of(buffer.array()));
      case Object other when isEntered(other) ->
          Optional.of(PluginFields.ofInstance(other).values());
      default -> Optional.empty();
    };
  }
}
