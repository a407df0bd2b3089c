package dev.garrison.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Loads the {@link Library} once for each process. Its class loader sees only the JDK and
 * Garrison's jars, whose versions of Guava, Log4j and Protobuf would clash with Spark's.
 * Thread-safe.
 */
final class LibraryLoader {
  private static final Map<Path, Library> LOADED = new HashMap<>();
  private static final ThreadLocal<Consumer<String>> CAPTURE = new ThreadLocal<>();

  private LibraryLoader() {}

  /** Returns the library of an installation. Its log goes to that installation's. */
  static synchronized Library of(Installation programs) {
    return LOADED.computeIfAbsent(programs.home(), home -> load(programs));
  }

  /** Does some work, and hands what the library logs in this thread to a consumer instead. */
  static <T> T capturing(Consumer<String> lines, Supplier<T> work) {
    CAPTURE.set(lines);
    try {
      return work.get();
    } finally {
      CAPTURE.remove();
    }
  }

  /** Turns the library's exception for a user's mistake into a {@link Refusal}. */
  static RuntimeException translate(RuntimeException thrown) {
    for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals("dev.garrison.core.UserException")) {
        return new Refusal(thrown.getMessage());
      }
    }
    return thrown;
  }

  /**
   * Returns the jars that {@code bin/launch} gives the module deploy. A clone builds them first.
   */
  static List<Path> jars(Installation programs) throws IOException {
    Path home = programs.home();
    List<Path> folders =
        Files.exists(home.resolve("pom.xml"))
            ? List.of(build(programs))
            : List.of(home.resolve("lib"), home.resolve("lib/deploy"));
    List<Path> jars = new ArrayList<>();
    for (Path folder : folders.stream().filter(Files::isDirectory).toList()) {
      try (Stream<Path> files = Files.list(folder)) {
        files.filter(file -> file.toString().endsWith(".jar")).sorted().forEach(jars::add);
      }
    }
    return jars;
  }

  private static Path build(Installation programs) throws IOException {
    Path home = programs.home();
    List<String> lines = new ArrayList<>();
    Child build =
        Child.run(
            List.of(
                "bash",
                "-p",
                home + "/bin/build",
                "deploy",
                System.getProperty("java.home") + "/bin/java",
                "@" + home + "/bin/jvm/system.options"),
            line -> {
              programs.forward(line);
              lines.add(line);
            });
    if (build.status() != 0) {
      throw new IOException("Garrison cannot be built: " + build.outcome());
    }
    // The last line is the class path, as FOLDER/*
    return Path.of(lines.get(lines.size() - 1)).getParent();
  }

  @SuppressWarnings("BanClassLoader") // The URLs are the installation's own files
  private static Library load(Installation programs) {
    Thread thread = Thread.currentThread();
    ClassLoader sparks = thread.getContextClassLoader();
    try {
      List<URL> urls = new ArrayList<>();
      for (Path jar : jars(programs)) {
        urls.add(jar.toUri().toURL());
      }
      ClassLoader loader =
          new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
      thread.setContextClassLoader(loader);
      Consumer<String> log =
          line ->
              Objects.requireNonNullElse(CAPTURE.get(), (Consumer<String>) programs::forward)
                  .accept(line);
      Object target =
          loader
              .loadClass("dev.garrison.deploy.spark.SparkLibrary")
              .getConstructor(Consumer.class)
              .newInstance(log);
      return (Library)
          Proxy.newProxyInstance(
              Library.class.getClassLoader(),
              new Class<?>[] {Library.class},
              (proxy, method, args) -> call(target, method, args));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "Garrison in %s does not fit garrison-spark.jar; take both from one release"
              .formatted(programs.home()),
          e);
    } finally {
      thread.setContextClassLoader(sparks);
    }
  }

  private static Object call(Object target, Method method, Object[] args) throws Throwable {
    Thread thread = Thread.currentThread();
    ClassLoader sparks = thread.getContextClassLoader();
    thread.setContextClassLoader(target.getClass().getClassLoader());
    try {
      return target
          .getClass()
          .getMethod(method.getName(), method.getParameterTypes())
          .invoke(target, args);
    } catch (InvocationTargetException e) {
      throw e.getCause() instanceof RuntimeException thrown ? translate(thrown) : e.getCause();
    } finally {
      thread.setContextClassLoader(sparks);
    }
  }
}
