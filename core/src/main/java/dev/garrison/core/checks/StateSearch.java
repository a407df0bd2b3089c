package dev.garrison.core.checks;

import com.google.common.primitives.Floats;
import dev.garrison.core.Stateful;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Searches one call for undeclared state. It repeats the call on new instances. Where those would
 * disturb the plugin's files or static fields, it watches which fields change instead.
 */
final class StateSearch {
  private final Object plugin;
  private final PluginCall call;
  private final PluginFindings findings;
  private final PluginChecks checks;
  private final ObjectGraph graph;
  private final Map<Field, Integer> staticsBefore;
  private final Map<Field, Integer> fieldsBefore;
  private final Optional<Repetition> repetition;
  private final boolean watchesFields;

  /** Records the plugin as it is before the call. */
  StateSearch(
      Object plugin,
      Supplier<?> factory,
      PluginCall call,
      PluginFindings findings,
      PluginChecks checks) {
    this.plugin = plugin;
    this.call = call;
    this.findings = findings;
    this.checks = checks;
    graph = new ObjectGraph(plugin.getClass());
    boolean needsAllState = findings.isTried || checks.searchesForState();
    boolean repeats = needsAllState && allowsNewInstances();
    watchesFields = needsAllState && !repeats && !checks.isTest();
    staticsBefore = hashes(findings.staticFields());
    fieldsBefore = watchesFields ? hashes(PluginFields.ofInstance(plugin)) : Map.of();
    repetition =
        repeats
            ? findings.attempt(call, () -> new Repetition(plugin, factory, call))
            : Optional.empty();
  }

  private boolean allowsNewInstances() {
    boolean protectsFiles =
        !checks.isTest() && !findings.hasLateInstances && findings.writesFiles.get();
    return checks.hasRoomForCopies(call.rows)
        && !protectsFiles
        && !protectsStatics()
        && !PluginFields.hasGenerator(findings.staticFields().values());
  }

  /** Trials change static fields anyway, and a test has no result to protect. */
  private boolean protectsStatics() {
    return findings.changesStatics && !findings.isTried && !checks.isTest();
  }

  /**
   * Examines the plugin after the call. Its first call may set up fields that never change again.
   */
  void finish(float[][] result, boolean isFirstCall) {
    Map<Field, Object> statics = findings.staticFields();
    List<Field> changed = changed(staticsBefore, statics).toList();
    Optional<Field> memory =
        changed.stream().filter(field -> graph.holdsFloats(statics.get(field))).findFirst();
    Optional<Field> shared = memory.or(() -> changed.stream().findFirst());
    if (shared.isPresent()) {
      findings.changesStatics = true;
    }
    boolean repeats = repetition.isPresent() && !protectsStatics() && !call.searched();
    if (repeats) {
      findings
          .attempt(call, () -> repetition.get().explain(result, findings.usesRandomness::get))
          .ifPresent(
              cause -> findings.report(cause, shared, memory.isPresent(), checks.isResumed()));
    } else if (watchesFields) {
      examineFields(result, shared, isFirstCall);
    }
    if (!isFirstCall && !checks.isTest()) {
      // A counter is mostly harmless, so it is named only in place of a repetition.
      (watchesFields ? shared : memory).ifPresent(findings::warnOfStatic);
    }
  }

  private void examineFields(float[][] result, Optional<Field> shared, boolean isFirstCall) {
    boolean hasGenerator = !PluginFields.generators(plugin).isEmpty();
    if (hasGenerator && checks.isResumed()) {
      findings.warnOfRestartedGenerator();
    }
    boolean isDeterministic = !hasGenerator && !findings.usesRandomness.get();
    boolean hasRoom = checks.hasRoomForCopies(call.rows);
    // This instance serves the attack's trials, so one more cannot change a sound result.
    if (PluginGuard.isInTrial() && !(plugin instanceof Stateful) && isDeterministic && hasRoom) {
      float[][] first = RowArrays.copy(result);
      float[][] second =
          call.repeat(plugin, call.step, RowArrays.copy(call.rows), Repetition.MARKER);
      if (!RowArrays.areClose(first, second)) {
        findings.foundState(shared);
      }
    }
    Map<Field, Object> fields = PluginFields.ofInstance(plugin);
    if (!isFirstCall) {
      changed(fieldsBefore, fields)
          .filter(field -> !isDeclared(fields.get(field)))
          .findFirst()
          .ifPresent(findings::warnOfField);
    }
  }

  /** Returns whether a field's numbers appear in the plugin's declared state. */
  private boolean isDeclared(Object value) {
    if (!(plugin instanceof Stateful stateful)) {
      return false;
    }
    Collection<float[]> state = stateful.state().values();
    if (value instanceof Number number) {
      return state.stream().anyMatch(saved -> Floats.contains(saved, number.floatValue()));
    }
    return graph.reachable(List.of(value)).stream()
        .filter(float[].class::isInstance)
        .allMatch(array -> state.stream().anyMatch(saved -> Arrays.equals(saved, (float[]) array)));
  }

  private Stream<Field> changed(Map<Field, Integer> before, Map<Field, Object> values) {
    Map<Field, Integer> after = hashes(values);
    return after.keySet().stream()
        .filter(field -> !after.get(field).equals(before.get(field)))
        .sorted(Comparator.comparing(Field::getName));
  }

  private Map<Field, Integer> hashes(Map<Field, Object> values) {
    Map<Field, Integer> hashes = new HashMap<>();
    values.forEach((field, value) -> hashes.put(field, graph.hash(value)));
    return hashes;
  }
}
