package dev.garrison.core.checks;

import com.google.common.annotations.VisibleForTesting;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.bytecode.UserCode;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives each outside rule and attack of a run a {@link PluginGuard}, and closes them at its end.
 * Thread-safe.
 */
public final class PluginChecks implements AutoCloseable, Bindings.HostsOwn {
  private final Predicate<Class<?>> isChecked;
  private final Consumer<String> listener;
  private final Set<String> warnings = new CopyOnWriteArraySet<>();
  private final Map<Class<?>, PluginFindings> findings = new ConcurrentHashMap<>();
  private final Deque<PluginGuard> guards = new ConcurrentLinkedDeque<>();
  private volatile boolean resumed;
  private volatile boolean isOn = true;
  private boolean isTest;

  /** Limits one copy of a call's rows to a sixteenth of the heap. */
  private long maxValuesCopied = Runtime.getRuntime().maxMemory() / 16 / Float.BYTES;

  /** Checks all classes but Garrison's. The listener gets each warning once. */
  public PluginChecks(Consumer<String> listener) {
    this(UserCode::isOutside, listener);
  }

  /** Checks the given classes, so that tests can treat bundled plugins as outside ones. */
  public PluginChecks(Predicate<Class<?>> isChecked, Consumer<String> listener) {
    this.isChecked = isChecked;
    this.listener = listener;
  }

  /** Returns the checks of the test kit, which search every class for undeclared state. */
  public static PluginChecks forTests(Consumer<String> listener) {
    PluginChecks checks = new PluginChecks(type -> true, listener);
    checks.isTest = true;
    return checks;
  }

  /** Stops looking for slips. Plugins still get arrays of their own, so their results stay. */
  public void turnOff() {
    isOn = false;
  }

  /** Imitates a small heap. */
  @VisibleForTesting
  public void limitCopies(long values) {
    maxValuesCopied = values;
  }

  /** Returns whether the checks look for slips. */
  boolean isOn() {
    return isOn;
  }

  /** Returns whether the run has gone on with new instances. */
  boolean isResumed() {
    return resumed;
  }

  boolean isTest() {
    return isTest;
  }

  /** Returns whether undeclared state matters even without an attack's trials. */
  boolean searchesForState() {
    return resumed || isTest;
  }

  boolean hasRoomForCopies(float[][] rows) {
    return RowArrays.size(rows) <= maxValuesCopied;
  }

  /** Returns a view of the registry for which {@link #create} uses these checks. */
  public PluginRegistry attachTo(PluginRegistry registry) {
    return registry.providing(Bindings.none().with(PluginChecks.class, this));
  }

  /** Returns the checks that are attached to a registry. */
  public static Optional<PluginChecks> of(PluginRegistry registry) {
    return Optional.ofNullable(registry.provided().values().getInstance(PluginChecks.class));
  }

  /** Builds a plugin, under the registry's checks if it has any. */
  public static <T> T create(
      PluginRegistry registry, PluginKind<T> kind, PluginSpec spec, Bindings bindings) {
    Supplier<T> factory = () -> registry.create(kind, spec, bindings);
    return of(registry).map(checks -> checks.build(factory)).orElseGet(factory);
  }

  /** Builds an instance. Its guard calls the factory again for further ones. */
  public <T> T build(Supplier<T> factory) {
    T plugin = factory.get();
    if (isChecked.test(plugin.getClass())) {
      PluginFindings ofClass =
          findings.computeIfAbsent(plugin.getClass(), type -> new PluginFindings(type, this::warn));
      if (!isTest) {
        ofClass.noteInstance();
      }
      PluginGuard guard = new PluginGuard(plugin, () -> build(factory), ofClass, this);
      if (guard.open()) {
        guards.push(guard);
      }
    }
    return plugin;
  }

  /** Gives the listener a warning, unless it has had that one. */
  public void warn(String line) {
    if (warnings.add(line)) {
      listener.accept(line);
    }
  }

  /** Notes that the run continues with new instances, which have only the declared state. */
  public void markResumed() {
    resumed = true;
  }

  /** Notes that new instances take over. After the first call, that is like a resume. */
  public void markRebuilt() {
    if (findings.values().stream().anyMatch(PluginFindings::isCalled)) {
      markResumed();
    }
  }

  /** Returns the classes that were built under these checks. */
  public Set<Class<?>> classes() {
    return Set.copyOf(findings.keySet());
  }

  /** Returns the warnings so far. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  @Override
  public void close() {
    guards.forEach(PluginGuard::close);
    guards.clear();
  }
}
