package dev.garrison.core;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.util.Optional;

/** Recognizes a user's class that would be a plugin if it had the annotation. */
final class MissingAnnotation {
  private MissingAnnotation() {}

  /**
   * The cause and the remedy, if the loader's own places have such a class of this kind. Loads
   * classes without initializing them.
   */
  static Optional<String> problem(PluginKind<?> kind, URLClassLoader loader) {
    try {
      return PluginScanner.usersOfGarrison(loader).stream()
          .filter(name -> lacksIt(name, kind, loader))
          .findFirst()
          .map(name -> "the class " + name + " needs the annotation @Plugin to be found");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean lacksIt(String name, PluginKind<?> kind, ClassLoader loader) {
    try {
      Class<?> type = Class.forName(name, false, loader);
      return kind.type().isAssignableFrom(type)
          && Modifier.isPublic(type.getModifiers())
          && !Modifier.isAbstract(type.getModifiers())
          && !type.isAnnotationPresent(Plugin.class);
    } catch (ClassNotFoundException | LinkageError e) {
      // The annotation would not make this one a plugin
      return false;
    }
  }
}
