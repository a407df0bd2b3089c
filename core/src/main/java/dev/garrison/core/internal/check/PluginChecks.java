package dev.garrison.core.internal.check;

import dev.garrison.core.Bindings;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.internal.Internal;
import dev.garrison.core.internal.UserCode;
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
@Internal
public final class PluginChecks implements AutoCloseable {
  private final Predicate<Class<?>> isChecked;
  private final Consumer<String> listener;
  private final Set<String> warnings = new CopyOnWriteArraySet<>();
  private final Map<Class<?>, PluginFindings> findings = new ConcurrentHashMap<>();
  private final Deque<PluginGuard> guards = new ConcurrentLinkedDeque<>();
  private volatile boolean resumed;

  /** Checks all classes but Garrison's. The listener gets each warning once. */
  public PluginChecks(Consumer<String> listener) {
    this(UserCode::isOutside, listener);
  }

  /** Checks the given classes, so that tests can treat bundled plugins as outside ones. */
  public PluginChecks(Predicate<Class<?>> isChecked, Consumer<String> listener) {
    this.isChecked = isChecked;
    this.listener = listener;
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
      PluginGuard guard =
          new PluginGuard(
              plugin,
              () -> build(factory),
              findings.computeIfAbsent(
                  plugin.getClass(), type -> new PluginFindings(type, this::warn)),
              () -> resumed);
      if (guard.open()) {
        guards.push(guard);
      }
    }
    return plugin;
  }

  private void warn(String line) {
    if (warnings.add(line)) {
      listener.accept(line);
    }
  }

  /** Notes that the run continues from a checkpoint. */
  public void markResumed() {
    resumed = true;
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
