package dev.garrison.core;

import com.google.common.collect.ImmutableList;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The plugins that come with a kind's interface. Each package is scanned once per JVM. Constructors
 * are not inspected here: that would link every plugin, and load all that it refers to.
 */
final class BundledPlugins {
  private static final String SUFFIX = ".class";

  /** By the package's class loader, then by its jar or class folder and name. */
  private static final Map<ClassLoader, Map<Path, ImmutableList<Class<?>>>> SCANNED =
      new HashMap<>();

  private BundledPlugins() {}

  /** Plugins of any kind in the package of {@code type} and below, from its jar or class folder. */
  static synchronized ImmutableList<Class<?>> beside(Class<?> type) throws IOException {
    Path place = PluginScanner.place(type);
    String folder = type.getPackageName().replace('.', '/');
    var scanned = SCANNED.computeIfAbsent(type.getClassLoader(), loader -> new HashMap<>());
    Path key = place.resolve(folder);
    if (!scanned.containsKey(key)) {
      scanned.put(key, scan(place, folder, type.getClassLoader()));
    }
    return scanned.get(key);
  }

  private static ImmutableList<Class<?>> scan(Path place, String folder, ClassLoader loader)
      throws IOException {
    ImmutableList.Builder<Class<?>> found = ImmutableList.builder();
    for (String file : Files.isDirectory(place) ? inFolder(place, folder) : inJar(place, folder)) {
      String name = file.substring(0, file.length() - SUFFIX.length()).replace('/', '.');
      Class<?> type = PluginScanner.load(name, loader);
      if (type.isAnnotationPresent(Plugin.class)) {
        PluginScanner.checkModifiers(type);
        found.add(type);
      }
    }
    return found.build();
  }

  private static SortedSet<String> inJar(Path place, String folder) throws IOException {
    SortedSet<String> files = new TreeSet<>();
    String prefix = folder + "/";
    try (ZipFile jar = new ZipFile(place.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (entry.getName().startsWith(prefix) && isTopLevelClass(entry.getName())) {
          try (InputStream bytes = jar.getInputStream(entry)) {
            if (PluginScanner.mentionsPlugin(bytes.readAllBytes())) {
              files.add(entry.getName());
            }
          }
        }
      }
    }
    return files;
  }

  private static SortedSet<String> inFolder(Path place, String folder) throws IOException {
    SortedSet<String> files = new TreeSet<>();
    try (Stream<Path> all = Files.walk(place.resolve(folder), FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : all.toList()) {
        String name = place.relativize(file).toString().replace(File.separatorChar, '/');
        if (isTopLevelClass(name) && PluginScanner.mentionsPlugin(Files.readAllBytes(file))) {
          files.add(name);
        }
      }
    }
    return files;
  }

  private static boolean isTopLevelClass(String file) {
    return file.endsWith(SUFFIX) && file.indexOf('$') < 0;
  }
}
