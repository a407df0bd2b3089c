package dev.garrison.cluster;

import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.LocalAttack;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls the hooks of a worker's local attacks on a device's row. It copies the row only for a hook
 * that may use it. Not thread-safe.
 */
final class RowHooks {
  private static final float[] NO_VALUES = {};

  private final List<LocalAttack> steering;
  private final List<LocalAttack> tampering;

  RowHooks(List<LocalAttack> attacks) {
    steering = overriding(attacks, "steer", float[].class);
    tampering = overriding(attacks, "tamper", long.class, float[].class);
  }

  private static List<LocalAttack> overriding(
      List<LocalAttack> attacks, String hook, Class<?>... parameters) {
    return attacks.stream().filter(attack -> overrides(attack, hook, parameters)).toList();
  }

  private static boolean overrides(LocalAttack attack, String hook, Class<?>... parameters) {
    try {
      return attack.getClass().getMethod(hook, parameters).getDeclaringClass() != LocalAttack.class;
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("a local attack has no " + hook, e);
    }
  }

  /** Calls {@link LocalAttack#steer}. The scratch array has length d. */
  void steer(Row gradient, Supplier<float[]> scratch) {
    float[] values = read(steering, gradient, scratch);
    steering.forEach(attack -> attack.steer(values));
    write(values, gradient);
  }

  /** Runs work that calls {@link LocalAttack#tamper} on the array that it gets. */
  <T> T tamper(Row proposal, Supplier<float[]> scratch, Function<float[], T> work) {
    float[] values = read(tampering, proposal, scratch);
    T result = work.apply(values);
    write(values, proposal);
    return result;
  }

  private static float[] read(List<LocalAttack> users, Row row, Supplier<float[]> scratch) {
    if (users.stream().noneMatch(LocalAttack::usesVectors)) {
      return NO_VALUES;
    }
    float[] values = scratch.get();
    row.copyTo(Row.of(values));
    return values;
  }

  private static void write(float[] values, Row row) {
    if (values.length > 0) {
      Row.of(values).copyTo(row);
    }
  }
}
