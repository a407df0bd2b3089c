package dev.garrison.core.checks;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Owns short-lived instances of plugins, with the plugins inside them, and closes them. Not
 * thread-safe.
 */
public final class PluginCopies implements AutoCloseable {
  private static final ScopedValue<PluginCopies> BUILDING = ScopedValue.newInstance();

  private final List<PluginGuard> guards = new ArrayList<>();

  /** Runs a factory, and takes over the checked plugins that it builds. */
  public <T> T build(Supplier<T> factory) {
    return ScopedValue.where(BUILDING, this).call(factory::get);
  }

  /**
   * Hands a new instance to the copies that this thread is building. Returns false if there are
   * none.
   */
  static boolean adopt(PluginGuard guard) {
    return BUILDING.isBound() && BUILDING.get().guards.add(guard);
  }

  @Override
  public void close() {
    Lists.reverse(guards).forEach(PluginGuard::close);
  }
}
