package dev.garrison.core.checks;

import com.google.common.collect.Sets;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Clones the rows that a plugin has kept, when the heap has no room for copies of all rows. Used
 * for one call.
 */
final class KeptRows {
  private final Object plugin;
  private final PluginFindings findings;
  private final ObjectGraph graph;
  private final Set<Object> lent = Sets.newIdentityHashSet();
  private final IdentityHashMap<Object, Object> clones = new IdentityHashMap<>();

  KeptRows(Object plugin, PluginFindings findings, float[][] rows) {
    this.plugin = plugin;
    this.findings = findings;
    graph = new ObjectGraph(plugin.getClass());
    lent.addAll(Arrays.asList(rows));
  }

  /** Replaces each kept row by a clone, and refuses a plugin whose container does not allow it. */
  void replaceByClones() {
    List<Object> held = held();
    held.stream().filter(graph::isOpaqueContainer).findFirst().ifPresent(this::warnOfContainer);
    if (!containsLent(held)) {
      return;
    }
    String problem =
        "keeps a row that the next step overwrites, and the heap has no room for copies of all rows; keep a clone() of it";
    try {
      replaceInFields(null, findings.staticFields());
      for (Object holder : held) {
        replaceIn(holder);
      }
    } catch (IllegalAccessException | UnsupportedOperationException e) {
      throw findings.refusal(problem).because(e);
    }
    if (containsLent(held())) {
      throw findings.refusal(problem);
    }
  }

  private void warnOfContainer(Object container) {
    findings.warn(
        "the heap has no room for copies of all rows, and its %s cannot be searched for kept ones; if it keeps a row there, keep a clone(), or the result is wrong"
            .formatted(container.getClass().getName()));
  }

  private List<Object> held() {
    List<Object> roots = new ArrayList<>(findings.staticFields().values());
    roots.add(plugin);
    return graph.reachable(roots);
  }

  /** A map comes before the view of its values, which then has nothing left to replace. */
  @SuppressWarnings("unchecked") // An element is replaced by one of its own type.
  private void replaceIn(Object holder) throws IllegalAccessException {
    if (holder instanceof Object[] array) {
      Arrays.setAll(array, i -> cloneIfLent(array[i]));
    } else if (holder instanceof Map<?, ?> map) {
      if (containsLent(map.values())) {
        ((Map<?, Object>) map).replaceAll((key, value) -> cloneIfLent(value));
      }
    } else if (holder instanceof Collection<?> items) {
      if (containsLent(items)) {
        List<Object> replaced = items.stream().map(this::cloneIfLent).toList();
        items.clear();
        ((Collection<Object>) items).addAll(replaced);
      }
    } else if (graph.isEntered(holder)) {
      replaceInFields(holder, PluginFields.ofInstance(holder));
    }
  }

  private void replaceInFields(Object holder, Map<Field, Object> fields)
      throws IllegalAccessException {
    for (Map.Entry<Field, Object> field : fields.entrySet()) {
      if (lent.contains(field.getValue())) {
        field.getKey().set(holder, cloneIfLent(field.getValue()));
      }
    }
  }

  private boolean containsLent(Collection<?> values) {
    return values.stream().anyMatch(lent::contains);
  }

  private Object cloneIfLent(Object value) {
    return lent.contains(value)
        ? clones.computeIfAbsent(value, row -> ((float[]) row).clone())
        : value;
  }
}
