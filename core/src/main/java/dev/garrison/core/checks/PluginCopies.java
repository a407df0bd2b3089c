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
  private static final ThreadLocal<PluginCopies> BUILDING = new ThreadLocal<>();

  private final List<PluginGuard> guards = new ArrayList<>();

  /** Runs a factory, and takes over the checked plugins that it builds. */
  public <T> T build(Supplier<T> factory) {
    PluginCopies outer = BUILDING.get();
    BUILDING.set(this);
    try {
      return factory.get();
    } finally {
      BUILDING.set(outer);
    }
  }

  /**
   * Hands a new instance to the copies that this thread is building. Returns false if there are
   * none.
   */
  static boolean adopt(PluginGuard guard) {
    PluginCopies copies = BUILDING.get();
    return copies != null && copies.guards.add(guard);
  }

  @Override
  public void close() {
    Lists.reverse(guards).forEach(PluginGuard::close);
  }
}
