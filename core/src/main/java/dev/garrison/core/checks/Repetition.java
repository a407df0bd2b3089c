package dev.garrison.core.checks;

import com.google.common.collect.Maps;
import dev.garrison.core.Stateful;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Repeats a call on new instances of a plugin, to learn what else its result depends on. Used once.
 */
final class Repetition {
  /**
   * Fills the output before a call. Unlike NaN, it cannot spoil a sound result, like that of {@code
   * 0 * out[j] + x}.
   */
  static final float MARKER = 0x1.5a3c96p-120f;

  private static final float OTHER_FILL = 1234.5f;

  /** How often a result must recur before a plugin is blamed, since it may be random. */
  private static final int CONFIRMATIONS = 8;

  /** What a result depends on, beside the rows, the step and the declared state. */
  enum Cause {
    NOTHING,
    OLD_OUTPUT,
    EARLIER_CALLS,
    GENERATOR,
    EARLIER_CALLS_OR_DRAWS,
    CHANCE
  }

  private final Object plugin;
  private final Supplier<?> factory;
  private final PluginCall call;
  private final Optional<Map<String, float[]>> state;
  private boolean needsStepZero;

  /** Copies the plugin's declared state as it is now. */
  Repetition(Object plugin, Supplier<?> factory, PluginCall call) {
    this(
        plugin,
        factory,
        call,
        plugin instanceof Stateful stateful
            ? Optional.of(copy(stateful.state()))
            : Optional.empty());
  }

  /** Starts each new instance from the given state, if there is one. */
  Repetition(
      Object plugin, Supplier<?> factory, PluginCall call, Optional<Map<String, float[]>> state) {
    this.plugin = plugin;
    this.factory = factory;
    this.call = call;
    this.state = state;
  }

  private static Map<String, float[]> copy(Map<String, float[]> state) {
    return new HashMap<>(Maps.transformValues(state, float[]::clone));
  }

  /** Tells a marker that was left in the output from one that was computed, or sent by a worker. */
  boolean leavesOutputUnwritten() {
    float[][] other = firstResult();
    return IntStream.range(0, other.length)
            .anyMatch(i ->
                IntStream.range(0, other[i].length)
                    .anyMatch(j -> call.out[i][j] == MARKER && other[i][j] == OTHER_FILL))
        && !RowArrays.contains(call.rows, OTHER_FILL);
  }

  /** Returns whether the result depends on what the output held before. */
  boolean usesOldOutput() {
    float[][] overOther = firstResult();
    float[][] fresh = result(MARKER);
    return !RowArrays.areClose(fresh, overOther) && bothRecur(fresh, overOther);
  }

  private boolean bothRecur(float[][] fresh, float[][] overOther) {
    return recurs(fresh, () -> result(MARKER)) && recurs(overOther, () -> result(OTHER_FILL));
  }

  /** Explains the real call's result. A sound plugin without a generator is called once. */
  Cause explain(float[][] real, BooleanSupplier usesRandomness) {
    float[][] overOther = firstResult();
    if (RowArrays.areClose(real, overOther)) {
      return Cause.NOTHING;
    }
    float[][] fresh = result(MARKER);
    if (!RowArrays.areClose(fresh, overOther)) {
      return bothRecur(fresh, overOther) ? Cause.OLD_OUTPUT : Cause.CHANCE;
    }
    boolean hasGenerator = !PluginFields.generators(plugin).isEmpty();
    if (!hasGenerator && !recurs(fresh, () -> result(MARKER))) {
      return Cause.CHANCE;
    }
    if (!(hasGenerator || usesRandomness.getAsBoolean()) || (state.isEmpty() && remembersRows())) {
      return Cause.EARLIER_CALLS;
    }
    return hasGenerator ? Cause.GENERATOR : Cause.EARLIER_CALLS_OR_DRAWS;
  }

  /** Returns whether instances differ that saw other rows before, but drew the same numbers. */
  private boolean remembersRows() {
    float[][] others = RowArrays.copy(call.rows);
    for (int i = 0; i < others.length; i++) {
      for (int j = 0; j < others[i].length; j++) {
        others[i][j] *= -(i + 1) / 2f;
      }
    }
    float[][] afterSame = resultAfter(call.rows);
    float[][] afterOthers = resultAfter(others);
    return !RowArrays.areClose(afterSame, afterOthers)
        && drawsAfter(call.rows).equals(drawsAfter(others))
        && recurs(afterSame, () -> resultAfter(call.rows))
        && recurs(afterOthers, () -> resultAfter(others));
  }

  /**
   * Returns each generator's next number. One of an unknown type stands for itself, and so differs.
   */
  private List<Object> drawsAfter(float[][] earlier) {
    return withInstance(instance -> {
      invoke(instance, call.step, earlier, MARKER);
      return PluginFields.generators(instance).stream()
          .<Object>map(generator ->
              generator instanceof RandomGenerator known ? known.nextLong() : generator)
          .toList();
    });
  }

  private static boolean recurs(float[][] result, Supplier<float[][]> again) {
    return Stream.generate(again)
        .limit(CONFIRMATIONS)
        .allMatch(other -> RowArrays.areClose(result, other));
  }

  private float[][] firstResult() {
    try {
      return result(OTHER_FILL);
    } catch (NullPointerException | IndexOutOfBoundsException e) {
      // The plugin may allocate its arrays at step 0. Any other fault is thrown again.
      needsStepZero = true;
      return result(OTHER_FILL);
    }
  }

  private float[][] result(float fill) {
    return withInstance(instance -> invoke(instance, call.step, call.rows, fill));
  }

  private float[][] resultAfter(float[][] earlier) {
    return withInstance(instance -> {
      invoke(instance, call.step, earlier, MARKER);
      return invoke(instance, call.step, call.rows, MARKER);
    });
  }

  private <T> T withInstance(Function<Object, T> use) {
    try (PluginCopies copies = new PluginCopies()) {
      Object instance = copies.build(factory);
      if (needsStepZero) {
        invoke(instance, 0, call.rows, MARKER);
      }
      state.ifPresent(saved -> ((Stateful) instance).restore(copy(saved)));
      return use.apply(instance);
    }
  }

  private float[][] invoke(Object instance, long step, float[][] rows, float fill) {
    return call.repeat(instance, step, RowArrays.copy(rows), fill);
  }
}
