package dev.garrison.core;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.reflect.ClassPath;
import dev.garrison.core.files.UncheckedIo;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds classes that carry {@link Plugin} by scanning class folders and jars. */
public final class PluginScanner {
  private static final String ANNOTATION = Plugin.class.descriptorString();

  private PluginScanner() {}

  /** The jar or class folder that a class came from. */
  public static Path place(Class<?> type) {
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
    ImmutableList.Builder<Class<?>> found = ImmutableList.builder();
    for (Map.Entry<String, String> file : classFiles(places, ANNOTATION).entrySet()) {
      try {
        Class<?> type = Class.forName(file.getKey(), false, loader);
        if (type.isAnnotationPresent(Plugin.class)) {
          check(type);
          found.add(type);
        }
      } catch (ClassNotFoundException | LinkageError | TypeNotPresentException e) {
        unlinked.accept(new UnlinkedPlugin(file.getKey(), file.getValue(), e));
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
    for (String className : classFiles(folders, ANNOTATION, name).keySet()) {
      Class<?> type = load(className, loader);
      Plugin plugin = type.getAnnotation(Plugin.class);
      if (plugin != null
          && kind.type().isAssignableFrom(type)
          && (plugin.name().equals(name) || List.of(plugin.aliases()).contains(name))) {
        return Optional.of(type);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the cause and the remedy if a loader's own places have a class that would be a plugin
   * of this kind if it had the annotation. Initializes no class.
   */
  static Optional<String> missingAnnotation(PluginKind<?> kind, URLClassLoader loader) {
    List<URL> places = List.of(loader.getURLs());
    return UncheckedIo.get(() -> classFiles(places, "dev/garrison/")).keySet().stream()
        .filter(name -> lacksAnnotation(name, kind, loader))
        .findFirst()
        .map(name -> "the class " + name + " needs the annotation @Plugin to be found");
  }

  private static boolean lacksAnnotation(String name, PluginKind<?> kind, ClassLoader loader) {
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

  /**
   * Returns the class files in some places that contain all these texts, by their classes' names
   * and with a character for each byte. One scan at a time: the JDK shares an open jar among all
   * who read from it, and the first that is done closes it.
   */
  private static synchronized Map<String, String> classFiles(List<URL> places, String... texts)
      throws IOException {
    Map<String, String> found = new TreeMap<>();
    if (places.isEmpty()) {
      return found;
    }
    // A loader of the places alone: scanning the whole class path would open every jar on it.
    try (URLClassLoader only = new URLClassLoader(places.toArray(URL[]::new), null)) {
      for (ClassPath.ClassInfo info : ClassPath.from(only).getTopLevelClasses()) {
        String file = new String(bytes(info, only), StandardCharsets.ISO_8859_1);
        if (Stream.of(texts).allMatch(file::contains)) {
          found.put(info.getName(), file);
        }
      }
    }
    return found;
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
