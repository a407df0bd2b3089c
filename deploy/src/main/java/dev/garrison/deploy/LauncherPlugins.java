package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginScanner;
import dev.garrison.core.UserException;
import dev.garrison.deploy.launchers.Launcher;
import dev.garrison.runner.training.Kinds;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/**
 * Launchers in the user's jars and class folders, which may have plugins of other kinds, too. Only
 * the deployer knows launchers: nodes and runners refuse a jar that has one.
 */
final class LauncherPlugins {
  private LauncherPlugins() {}

  /**
   * Loads Garrison's launchers and all plugins of the user's.
   *
   * @throws UserException if a place cannot be read, or a class there is no plugin
   */
  static PluginRegistry load(List<Path> places) {
    ImmutableList.Builder<PluginKind<?>> kinds = ImmutableList.builder();
    kinds.add(Launcher.KIND);
    if (!places.isEmpty()) {
      // Otherwise nobody asks for them, and they take a moment to load
      kinds.addAll(Kinds.ALL);
    }
    return PluginRegistry.load(kinds.build(), places);
  }

  /**
   * The places that nodes and runners can load.
   *
   * @param registry loaded from the places
   * @throws UserException if a place has a launcher and another plugin
   */
  static ImmutableList<Path> withoutLaunchers(PluginRegistry registry, List<Path> places) {
    ImmutableSet<Path> launchers = origins(registry, Launcher.KIND::equals);
    ImmutableSet<Path> others = origins(registry, kind -> !kind.equals(Launcher.KIND));
    ImmutableList.Builder<Path> kept = ImmutableList.builder();
    for (Path place : places) {
      Path origin = place.toAbsolutePath();
      if (!launchers.contains(origin)) {
        kept.add(place);
      } else if (others.contains(origin)) {
        throw UserException.option(
            "plugins",
            place,
            "has a launcher and other plugins; put the launcher into a jar of its own, which stays"
                + " on this machine");
      }
    }
    return kept.build();
  }

  /** The jars and class folders that plugins of some kinds were loaded from. */
  private static ImmutableSet<Path> origins(
      PluginRegistry registry, Predicate<PluginKind<?>> wanted) {
    return registry.kinds().stream()
        .filter(wanted)
        .flatMap(kind -> registry.list(kind).stream())
        .map(plugin -> PluginScanner.place(plugin.type()))
        .collect(ImmutableSet.toImmutableSet());
  }
}
