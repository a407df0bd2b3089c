package dev.garrison.core.bytecode;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.security.CodeSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the files that make up a user's class: the classes that it refers to, also in libraries,
 * and the classes and resources that these load by a literal name or as services. Garrison and its
 * own libraries are left out. Not thread-safe.
 */
public final class UserCode {
  private static final String CLASS = ".class";
  private static final String SERVICES = "META-INF/services/";
  private static final Pattern FILE_NAME = Pattern.compile("[\\p{L}\\w$][\\p{L}\\w$./ -]*");

  /** What a class file may do, as the names in its constant pool suggest. */
  private enum Habit {
    DRAWS("(?s).*Random.*|random|shuffle|dev/garrison/core/Seed"),
    WRITES_FILES(
        "java/io/(FileWriter|FileOutputStream|RandomAccessFile|PrintWriter)|java/nio/channels/FileChannel|java/util/logging/FileHandler|newBufferedWriter|newOutputStream|writeString|as(Char|Byte)Sink|.*\\(Ljava/nio/file/Path;.*OpenOption;\\)Ljava/nio/file/Path;") {
      @Override
      boolean showsIn(ConstantPool pool) {
        // A PrintStream on a file differs from System.out by its checked exception.
        boolean printsToFile =
            pool.classes().contains("java/io/PrintStream")
                && pool.classes().stream()
                    .anyMatch(name -> name.matches("java/(io/.*|lang/)Exception"));
        return printsToFile || super.showsIn(pool);
      }
    },
    LOADS_CLASSES("forName|loadClass"),
    LOADS_RESOURCES("getResource.*|getBundle|getCodeSource");

    private final Pattern names;

    Habit(String names) {
      this.names = Pattern.compile(names);
    }

    boolean showsIn(ConstantPool pool) {
      return pool.texts().stream().anyMatch(names.asMatchPredicate());
    }
  }

  private record Entry(URL url, HashCode hash, Set<String> uses, List<Habit> habits) {}

  private final Map<List<Object>, Optional<Entry>> entries = new HashMap<>();

  /** Returns whether a class is not one of Garrison's. */
  public static boolean isOutside(Class<?> type) {
    return !type.getName().startsWith("dev.garrison.")
        || !Objects.equals(type.getClassLoader(), UserCode.class.getClassLoader());
  }

  /** Returns the hash of each file, by a name like {@code org/example/Net.class}. */
  public SortedMap<String, HashCode> files(Class<?> root) {
    return Maps.transformValues(reached(root), Entry::hash);
  }

  /** Returns one hash of all files. */
  public String hash(Class<?> root) {
    return combined(reached(root));
  }

  /** Returns one hash of the files in other jars or folders than the class's, if there are any. */
  public Optional<String> librariesHash(Class<?> root) {
    return Optional.of(Maps.filterValues(reached(root), entry -> !isBeside(root, entry.url())))
        .filter(files -> !files.isEmpty())
        .map(UserCode::combined);
  }

  /** Returns whether the code in the class's own jar or folder names a source of random numbers. */
  public boolean usesRandomness(Class<?> root) {
    return has(root, Habit.DRAWS);
  }

  /** Returns whether that code names one of the usual ways to write a file. */
  public boolean writesFiles(Class<?> root) {
    return has(root, Habit.WRITES_FILES);
  }

  /** Returns which further files that code might load, by names that it computes. */
  public Predicate<String> mightLoad(Class<?> root) {
    boolean classes = has(root, Habit.LOADS_CLASSES);
    boolean resources = classes || has(root, Habit.LOADS_RESOURCES);
    return name ->
        name.endsWith(CLASS)
            ? classes
            : resources && !name.endsWith(".java") && !name.startsWith("META-INF/maven/");
  }

  /** Returns a class, and those that it uses in its own jar or folder. */
  public List<Class<?>> ownClasses(Class<?> root) {
    List<Class<?>> classes = new ArrayList<>(List.of(root));
    reached(root)
        .forEach((name, entry) -> {
          if (name.endsWith(CLASS) && isBeside(root, entry.url())) {
            load(name, root.getClassLoader()).ifPresent(classes::add);
          }
        });
    return classes.stream().distinct().toList();
  }

  private static Optional<Class<?>> load(String file, ClassLoader loader) {
    String name = file.substring(0, file.length() - CLASS.length()).replace('/', '.');
    try {
      return Optional.of(Class.forName(name, false, loader));
    } catch (ClassNotFoundException | LinkageError e) {
      // It needs an optional library that is absent, so the plugin cannot use it either.
      return Optional.empty();
    }
  }

  private boolean has(Class<?> root, Habit habit) {
    return reached(root).values().stream()
        .anyMatch(entry -> entry.habits().contains(habit) && isBeside(root, entry.url()));
  }

  private static String combined(SortedMap<String, Entry> files) {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    files.forEach((name, entry) -> hasher.putUnencodedChars(name).putBytes(entry.hash().asBytes()));
    return hasher.hash().toString();
  }

  private SortedMap<String, Entry> reached(Class<?> root) {
    SortedMap<String, Entry> reached = new TreeMap<>();
    Deque<String> open = new ArrayDeque<>(List.of(classFile(root.getName())));
    while (!open.isEmpty()) {
      String name = open.pop();
      if (!reached.containsKey(name)) {
        entries
            .computeIfAbsent(
                List.of(root.getProtectionDomain(), name),
                key -> locate(root, name).map(url -> read(name, url)))
            .ifPresent(entry -> {
              reached.put(name, entry);
              open.addAll(entry.uses());
            });
      }
    }
    return reached;
  }

  /**
   * Finds a file of the user's. On Garrison's own class path, only the class's jar or folder
   * counts.
   */
  private static Optional<URL> locate(Class<?> root, String name) {
    if (!FILE_NAME.matcher(name).matches() || name.contains("..")) {
      return Optional.empty();
    }
    ClassLoader garrison = UserCode.class.getClassLoader();
    if (root.getClassLoader() instanceof URLClassLoader plugins && !plugins.equals(garrison)) {
      return Optional.ofNullable(plugins.findResource(name))
          .filter(url -> garrison.getResource(name) == null);
    }
    return Optional.ofNullable(root.getResource("/" + name))
        .filter(url -> isBeside(root, url))
        // A shaded jar also holds Garrison and its libraries.
        .filter(url ->
            !isBeside(UserCode.class, url)
                || name.startsWith(root.getPackageName().replace('.', '/') + "/"));
  }

  private static boolean isBeside(Class<?> type, URL file) {
    return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
        .map(CodeSource::getLocation)
        .filter(place ->
            file.toString().contains(place.getPath() + (place.getPath().endsWith("/") ? "" : "!/"))
                && (file.getProtocol().equals(place.getProtocol())
                    || !place.getPath().endsWith("/")))
        .isPresent();
  }

  private static Entry read(String name, URL url) {
    try {
      URLConnection connection = url.openConnection();
      // The JDK's cache would keep the jar open, and serve its old contents after a rebuild.
      connection.setUseCaches(false);
      byte[] bytes;
      try (InputStream in = connection.getInputStream()) {
        bytes = in.readAllBytes();
      }
      HashCode hash = Hashing.murmur3_128().hashBytes(bytes);
      if (!name.endsWith(CLASS)) {
        return new Entry(
            url, hash, name.startsWith(SERVICES) ? providers(bytes) : Set.of(), List.of());
      }
      ConstantPool pool = ConstantPool.read(bytes);
      return new Entry(
          url,
          hash,
          uses(name, pool),
          Arrays.stream(Habit.values()).filter(habit -> habit.showsIn(pool)).toList());
    } catch (IOException e) {
      throw UserException.unreadable(url, e);
    }
  }

  private static Set<String> providers(byte[] serviceFile) {
    return new String(serviceFile, UTF_8)
        .lines()
        .map(line -> classFile(line.replaceFirst("#.*", "").strip()))
        .collect(Collectors.toSet());
  }

  private static Set<String> uses(String name, ConstantPool pool) {
    Set<String> uses = new HashSet<>();
    pool.classes().forEach(type -> uses.add(classFile(type)));
    if (pool.classes().contains("java/util/ServiceLoader")) {
      pool.classes().forEach(type -> uses.add(SERVICES + type.replace('/', '.')));
    }
    if (pool.texts().contains("forName") || pool.texts().contains("loadClass")) {
      pool.strings().forEach(text -> uses.add(classFile(text)));
    }
    if (pool.texts().stream().anyMatch(text -> text.startsWith("getResource"))) {
      String folder = name.substring(0, name.lastIndexOf('/') + 1);
      // Only names with an ending count, since a folder reads differently once it is in a jar.
      for (String text : Sets.filter(pool.strings(), text -> text.matches(".*\\.\\w+"))) {
        uses.add(text.replaceFirst("^/", ""));
        uses.add(folder + text);
      }
    }
    return uses;
  }

  private static String classFile(String className) {
    return className.replace('.', '/') + CLASS;
  }
}
