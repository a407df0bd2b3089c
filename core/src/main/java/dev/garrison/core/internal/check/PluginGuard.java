package dev.garrison.core.internal.check;

import com.google.common.collect.MapMaker;
import dev.garrison.core.Reason;
import dev.garrison.core.internal.Internal;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Makes the calls of one checked plugin instance. It protects the rows, marks the output, and
 * repeats ever fewer of the calls on new instances. The instance itself gets no extra call.
 * Thread-safe.
 */
@Internal
public final class PluginGuard {
  /**
   * Rows with more values in all are only sampled at most calls, since copying would slow the run.
   */
  private static final long MAX_VALUES_ALWAYS_COPIED = 1 << 20;

  /** Limits one copy of the rows to a sixteenth of the heap. */
  private static final long MAX_VALUES_COPIED = Runtime.getRuntime().maxMemory() / 16 / Float.BYTES;

  /**
   * Guards by their plugin's identity. A wrapper would hide a plugin's interfaces and annotations.
   */
  private static final Map<Object, PluginGuard> OPEN =
      new MapMaker().weakKeys().weakValues().makeMap();

  private static final ThreadLocal<Boolean> IN_TRIAL = ThreadLocal.withInitial(() -> false);

  private final Object plugin;
  private final Supplier<?> factory;
  private final PluginFindings findings;
  private final BooleanSupplier resumed;
  private boolean isCopy;
  private long calls;
  private long nextRepeated = 1;

  PluginGuard(
      Object plugin, Supplier<?> factory, PluginFindings findings, BooleanSupplier resumed) {
    this.plugin = plugin;
    this.factory = factory;
    this.findings = findings;
    this.resumed = resumed;
  }

  /** Starts guarding. Returns false for a short-lived copy, which its builder closes. */
  boolean open() {
    isCopy = PluginCopies.adopt(this);
    OPEN.put(plugin, this);
    return !isCopy;
  }

  /** Returns the guard of an instance, or empty if it is not checked. */
  public static Optional<PluginGuard> of(Object plugin) {
    return Optional.ofNullable(OPEN.get(plugin));
  }

  /** Runs an attack's trial of the defence, in which undeclared state is refused. */
  public static void trial(Runnable trial) {
    boolean outer = IN_TRIAL.get();
    IN_TRIAL.set(true);
    try {
      trial.run();
    } finally {
      IN_TRIAL.set(outer);
    }
  }

  /** Returns whether this thread is within {@link #trial}. */
  public static boolean isInTrial() {
    return IN_TRIAL.get();
  }

  /** Warns once in a run, with the name of the plugin's class. */
  public void warn(String problem) {
    findings.warn(problem);
  }

  /** Makes a call, and throws a UserException if the run's result would be wrong. */
  public void call(PluginCall call) {
    if (isInTrial()) {
      findings.isTried = true;
    }
    findings.refuseStateInTrials();
    long values = RowArrays.size(call.rows);
    boolean fits = values <= MAX_VALUES_COPIED;
    boolean due = call.isRepeatable() && isDue();
    boolean repeats =
        due && fits && !findings.isSettled && !PluginFields.hasStaticGenerator(plugin.getClass());
    Optional<Repetition> repetition =
        repeats ? attempt(call, () -> new Repetition(plugin, factory, call)) : Optional.empty();
    Map<Field, Integer> statics = repeats ? PluginFields.staticHashes(plugin.getClass()) : Map.of();

    RowArrays.fill(call.out, Repetition.MARKER);
    // An attack's first trial precedes the real instance's first call, so step 0 is copied too.
    float[][] result =
        values <= MAX_VALUES_ALWAYS_COPIED
                || (fits && (due || call.step == 0 || findings.changesRows))
            ? onCopies(call)
            : onOriginals(call);

    if (RowArrays.contains(call.out, Repetition.MARKER)
        && attempt(
                call,
                () ->
                    repetition
                        .orElseGet(() -> new Repetition(plugin, factory, call))
                        .leavesOutputUnwritten())
            .orElse(false)) {
      throw findings.unwrittenOutput();
    }
    if (repetition.isPresent() && !call.searched()) {
      repeat(call, repetition.get(), result, statics);
    }
  }

  private synchronized boolean isDue() {
    if (isCopy || ++calls < nextRepeated) {
      return false;
    }
    nextRepeated += Math.max(1, nextRepeated / 2);
    return true;
  }

  private float[][] onCopies(PluginCall call) {
    float[][] copies = RowArrays.copy(call.rows);
    float[][] result = call.invoke(plugin, call.step, copies, call.out, true);
    if (!findings.changesRows && !Arrays.deepEquals(copies, call.rows)) {
      findings.changesRows = true;
      warn(
          "changes the rows that it is given, so it gets copies; clone() a row before writing to it");
    }
    return result;
  }

  private float[][] onOriginals(PluginCall call) {
    long before = RowArrays.sampleHash(call.rows);
    float[][] result = call.invoke(plugin, call.step, call.rows, call.out, true);
    if (RowArrays.sampleHash(call.rows) != before) {
      throw findings.refusal(
          "changed the rows that it was given, which the run still needs; clone() a row before writing to it");
    }
    return result;
  }

  private void repeat(
      PluginCall call, Repetition repetition, float[][] result, Map<Field, Integer> before) {
    Optional<Field> shared =
        PluginFields.staticHashes(plugin.getClass()).entrySet().stream()
            .filter(field -> !field.getValue().equals(before.get(field.getKey())))
            .map(Map.Entry::getKey)
            .min(Comparator.comparing(Field::getName));
    if (shared.isPresent() && !findings.isTried) {
      // A repetition would change the field again, and so spoil a run that is right so far.
      shared
          .filter(
              field ->
                  call.step > 0 && before.containsKey(field) && PluginFields.holdsFloats(field))
          .ifPresent(
              field ->
                  warn(
                      "changes the static field %s, which all its instances and runs share; make it an instance field"
                          .formatted(field.getName())));
      return;
    }
    attempt(call, () -> repetition.explain(result, findings.usesRandomness::get))
        .ifPresent(cause -> findings.report(cause, shared, resumed.getAsBoolean()));
  }

  /** Runs a part of the check. Its failure must not end a run that works without it. */
  private <T> Optional<T> attempt(PluginCall call, Supplier<T> check) {
    try {
      return Optional.of(check.get());
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException e) {
      // Before its first step, a plugin may have no state to give.
      if (call.step > 0) {
        findings.isSettled = true;
        warn(
            "cannot be checked, and may not resume, since a second instance failed (%s); let it start at any step, with its memory in Stateful"
                .formatted(Reason.of(e)));
      }
      return Optional.empty();
    }
  }

  void close() {
    if (OPEN.remove(plugin) != null && plugin instanceof AutoCloseable resource) {
      try {
        resource.close();
      } catch (Exception e) {
        warn("close() failed: " + Reason.of(e));
      }
    }
  }
}
