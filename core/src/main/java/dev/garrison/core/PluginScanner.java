package dev.garrison.core;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.reflect.ClassPath;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds classes that carry {@link Plugin} by scanning class folders and jars. */
final class PluginScanner {
  private static final String ANNOTATION = Plugin.class.descriptorString();

  private PluginScanner() {}

  /** The jar or class folder that a class came from. */
  static Path place(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Plugins in the given places, in any package.
   *
   * @param loader loads the classes; knows the places
   * @param unlinked gets the plugins that cannot be linked, which are left out
   */
  static ImmutableList<Class<?>> scan(
      List<URL> places, ClassLoader loader, Consumer<UnlinkedPlugin> unlinked) throws IOException {
    return places.isEmpty() ? ImmutableList.of() : read(places, loader, unlinked);
  }

  /**
   * One scan at a time: the JDK shares an open jar among all who read from it, and the first that
   * is done closes it.
   */
  private static synchronized ImmutableList<Class<?>> read(
      List<URL> places, ClassLoader loader, Consumer<UnlinkedPlugin> unlinked) throws IOException {
    ImmutableList.Builder<Class<?>> found = ImmutableList.builder();
    // A loader of the places alone: scanning the whole class path would open every jar on it.
    try (URLClassLoader only = new URLClassLoader(places.toArray(URL[]::new), null)) {
      for (ClassPath.ClassInfo info : classes(only)) {
        byte[] classFile = bytes(info, only);
        if (!mentionsPlugin(classFile)) {
          continue;
        }
        try {
          Class<?> type = Class.forName(info.getName(), false, loader);
          if (type.isAnnotationPresent(Plugin.class)) {
            check(type);
            found.add(type);
          }
        } catch (ClassNotFoundException | LinkageError | TypeNotPresentException e) {
          unlinked.accept(
              new UnlinkedPlugin(
                  info.getName(), new String(classFile, StandardCharsets.ISO_8859_1), e));
        }
      }
    }
    return found.build();
  }

  /** Finds a plugin by its name or alias in the folders of the class path. It opens no jar. */
  static Optional<Class<?>> inClassFolders(PluginKind<?> kind, String name, ClassLoader loader)
      throws IOException {
    List<URL> folders = new ArrayList<>();
    for (String place :
        Splitter.on(File.pathSeparator)
            .omitEmptyStrings()
            .split(System.getProperty("java.class.path"))) {
      if (Files.isDirectory(Path.of(place))) {
        folders.add(Path.of(place).toUri().toURL());
      }
    }
    try (URLClassLoader only = new URLClassLoader(folders.toArray(URL[]::new), null)) {
      for (ClassPath.ClassInfo info : classes(only)) {
        String text = new String(bytes(info, only), StandardCharsets.ISO_8859_1);
        if (!text.contains(ANNOTATION) || !text.contains(name)) {
          continue;
        }
        Class<?> type = load(info.getName(), loader);
        Plugin plugin = type.getAnnotation(Plugin.class);
        if (plugin != null
            && kind.type().isAssignableFrom(type)
            && (plugin.name().equals(name) || List.of(plugin.aliases()).contains(name))) {
          return Optional.of(type);
        }
      }
    }
    return Optional.empty();
  }

  /** The names of the classes in a loader's own places that mention a type of Garrison's. */
  static synchronized List<String> usersOfGarrison(URLClassLoader loader) throws IOException {
    ImmutableList.Builder<String> names = ImmutableList.builder();
    try (URLClassLoader only = new URLClassLoader(loader.getURLs(), null)) {
      for (ClassPath.ClassInfo info : classes(only)) {
        if (new String(bytes(info, only), StandardCharsets.ISO_8859_1).contains("dev/garrison/")) {
          names.add(info.getName());
        }
      }
    }
    return names.build();
  }

  private static List<ClassPath.ClassInfo> classes(ClassLoader places) throws IOException {
    return ClassPath.from(places).getTopLevelClasses().stream()
        .sorted(Comparator.comparing(ClassPath.ClassInfo::getName))
        .toList();
  }

  /**
   * @throws UserException if the class cannot be a plugin
   */
  static Class<?> checked(Class<?> type) {
    try {
      check(type);
    } catch (LinkageError | TypeNotPresentException e) {
      throw cannotBeLoaded(type.getName(), e);
    }
    return type;
  }

  private static void check(Class<?> type) {
    checkModifiers(type);
    PluginConstructor.of(type).arguments();
  }

  static void checkModifiers(Class<?> type) {
    int modifiers = type.getModifiers();
    if (!Modifier.isPublic(modifiers) || !Modifier.isFinal(modifiers)) {
      throw new UserException(type.getName() + ": a plugin is a public final class");
    }
  }

  static Class<?> load(String name, ClassLoader loader) {
    try {
      return Class.forName(name, false, loader);
    } catch (ClassNotFoundException | LinkageError e) {
      throw cannotBeLoaded(name, e);
    }
  }

  private static UserException cannotBeLoaded(String name, Throwable cause) {
    return new UserException(LinkFailure.message(name, cause), cause);
  }

  /**
   * Whether the class file names the annotation. Only such a class is loaded: a jar may hold others
   * that cannot be (a module descriptor, code for a library that is not there).
   */
  static boolean mentionsPlugin(byte[] classFile) {
    return new String(classFile, StandardCharsets.ISO_8859_1).contains(ANNOTATION);
  }

  private static byte[] bytes(ClassPath.ClassInfo info, ClassLoader place) throws IOException {
    try (InputStream bytes = place.getResourceAsStream(info.getResourceName())) {
      return bytes == null ? new byte[0] : bytes.readAllBytes();
    }
  }

  /**
   * Returns the cause and the remedy, if a file or folder of {@code --plugins} has Java sources in
   * place of their classes.
   */
  static Optional<String> uncompiledSources(Path place) {
    try {
      if (has(place, ".class") || !has(place, ".java")) {
        return Optional.empty();
      }
    } catch (IOException | UncheckedIOException e) {
      // An unreadable subfolder may hold the classes, and the scan passes over it too
      return Optional.empty();
    }
    return Optional.of(
        "--plugins %s: has Java source but no compiled class; compile it with javac -d FOLDER as in docs/plugins.md, and give that folder"
            .formatted(place));
  }

  private static boolean has(Path place, String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(place.toRealPath())) {
      return files.anyMatch(file -> file.toString().endsWith(suffix) && Files.isRegularFile(file));
    }
  }
}
