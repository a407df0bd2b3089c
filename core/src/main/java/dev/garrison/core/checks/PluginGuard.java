package dev.garrison.core.checks;

import com.google.common.collect.MapMaker;
import dev.garrison.core.Reason;
import dev.garrison.core.Stateful;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Makes the calls of one plugin instance. Each call gets arrays of its own, so the plugin may keep
 * or change them. Only where a result depends on it are ever fewer of the calls searched for
 * undeclared state. Thread-safe.
 */
public final class PluginGuard {
  /** A NaN that no computation produces by itself, but that arithmetic passes on. */
  private static final float PROBE = Float.intBitsToFloat(0x7FD3C5A7);

  /**
   * Guards by their plugin's identity. A wrapper would hide a plugin's interfaces and annotations.
   */
  private static final Map<Object, PluginGuard> OPEN =
      new MapMaker().weakKeys().weakValues().makeMap();

  private static final ScopedValue<Boolean> IN_TRIAL = ScopedValue.newInstance();

  private final Object plugin;
  private final Supplier<?> factory;
  private final PluginFindings findings;
  private final PluginChecks checks;
  private final AtomicLong calls = new AtomicLong();

  /** The instance that gets the calls: the plugin, unless the probe has spoilt it. */
  private volatile Object active;

  private volatile boolean readsOutput;
  private boolean isCopy;
  private long searchableCalls;
  private long nextSearched = 1;

  PluginGuard(Object plugin, Supplier<?> factory, PluginFindings findings, PluginChecks checks) {
    this.plugin = plugin;
    this.factory = factory;
    this.findings = findings;
    this.checks = checks;
    active = plugin;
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
    ScopedValue.where(IN_TRIAL, true).run(trial);
  }

  /** Returns whether this thread is within {@link #trial}. */
  public static boolean isInTrial() {
    return IN_TRIAL.isBound();
  }

  /** Warns once in a run, with the name of the plugin's class. */
  public void warn(String problem) {
    findings.warn(problem);
  }

  /** Makes a call, and throws a UserException if the run's result would be wrong. */
  public void call(PluginCall call) {
    if (!checks.isOn()) {
      invoke(call, active, newOutput(call));
      return;
    }
    if (isInTrial()) {
      findings.isTried = true;
    }
    findings.noteCall();
    findings.refuseStateInTrials();
    long earlierCalls = calls.getAndIncrement();
    Optional<StateSearch> search =
        isSearchDue(call)
            ? findings.attempt(call, () -> new StateSearch(active, factory, call, findings, checks))
            : Optional.empty();
    float[][] result =
        isProbeDue(call, earlierCalls)
            ? invokeWithProbe(call)
            : invoke(call, active, newOutput(call));
    if (leavesOutputUnwritten(call)) {
      throw findings.unwrittenOutput();
    }
    search.ifPresent(started -> started.finish(result, earlierCalls == 0));
  }

  private synchronized boolean isSearchDue(PluginCall call) {
    boolean matters = findings.isTried || findings.followsAnotherRun || checks.searchesForState();
    if (!matters
        || isCopy
        || findings.isSettled
        || !call.isRepeatable()
        || ++searchableCalls < nextSearched) {
      return false;
    }
    nextSearched += Math.max(1, nextSearched / 2);
    return true;
  }

  /** Probes only the first calls, at which a new instance can still take this one's place. */
  private boolean isProbeDue(PluginCall call, long earlierCalls) {
    int probedCalls = plugin instanceof Stateful ? 1 : 2;
    return call.probesOutput()
        && call.step == earlierCalls
        && earlierCalls < probedCalls
        && !isCopy
        && !readsOutput
        && call.out[0].length > 0
        && !RowArrays.containsNan(call.rows, PROBE);
  }

  /**
   * Learns within the real call whether the plugin reads its output before writing it. If it does
   * so harmlessly, as a running mean does, a new instance makes the call without the probe.
   */
  private float[][] invokeWithProbe(PluginCall call) {
    float[][] out = newOutput(call);
    out[0][0] = PROBE;
    float[][] probed = invoke(call, active, out);
    if (!RowArrays.containsNan(probed, PROBE)) {
      return probed;
    }
    readsOutput = true;
    Repetition repetition = new Repetition(plugin, factory, call, Optional.empty());
    if (findings.attempt(call, repetition::usesOldOutput).orElse(true)) {
      throw findings.unwrittenOutput();
    }
    Object replacement = factory.get();
    float[][] result = invoke(call, replacement, newOutput(call));
    if (plugin instanceof Stateful stateful) {
      // Checkpoints and trials ask the plugin itself for its state.
      stateful.restore(((Stateful) replacement).state());
    } else {
      active = replacement;
    }
    return result;
  }

  private boolean leavesOutputUnwritten(PluginCall call) {
    if (readsOutput
        && RowArrays.containsNan(call.out, PROBE)
        && !RowArrays.containsNan(call.rows, PROBE)) {
      // The probe has survived in a field that the replacement did not renew.
      return true;
    }
    return RowArrays.contains(call.out, Repetition.MARKER)
        && !RowArrays.contains(call.rows, Repetition.MARKER)
        && findings
            .attempt(call, () -> new Repetition(active, factory, call).leavesOutputUnwritten())
            .orElse(false);
  }

  private float[][] newOutput(PluginCall call) {
    return RowArrays.filledLike(call.out, checks.isOn() ? Repetition.MARKER : 0);
  }

  /** Makes the real call, and copies its result to the caller's output. */
  private float[][] invoke(PluginCall call, Object instance, float[][] out) {
    float[][] result =
        checks.hasRoomForCopies(call.rows)
            ? onCopies(call, instance, out)
            : onOriginals(call, instance, out);
    for (int i = 0; i < call.out.length; i++) {
      System.arraycopy(result[i], 0, call.out[i], 0, call.out[i].length);
    }
    return result;
  }

  private float[][] onCopies(PluginCall call, Object instance, float[][] out) {
    float[][] copies = RowArrays.copy(call.rows);
    float[][] result = call.invoke(instance, call.step, copies, out, true);
    // A run is right with copies, but a test also stands for callers that make none
    if (checks.isTest() && !Arrays.deepEquals(copies, call.rows)) {
      warn(
          "changes the rows that it is given, so it gets copies; clone() a row before writing to it");
    }
    return result;
  }

  private float[][] onOriginals(PluginCall call, Object instance, float[][] out) {
    long before = RowArrays.sampleHash(call.rows);
    float[][] result;
    try {
      result = call.invoke(instance, call.step, call.rows, out, true);
    } finally {
      // A rule that skips the step may have kept its rows too.
      new KeptRows(instance, findings, call.rows).replaceByClones();
    }
    if (RowArrays.sampleHash(call.rows) != before) {
      throw findings.refusal(
          "changed the rows that it was given, which the run still needs; clone() a row before writing to it");
    }
    return result;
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
