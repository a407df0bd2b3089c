package dev.garrison.release;

import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import dev.garrison.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Gives a test's Maven projects this build, without changing the user's own copies of it. */
final class MavenRepository {
  private MavenRepository() {}

  static String version() throws IOException {
    return Desk.all("<version>(.*)</version>", Desk.read("pom.xml")).get(0);
  }

  /** Returns the artifact of a module, or of the parent for an empty name. */
  static String artifact(String module) throws IOException {
    String pom = Files.readString(Desk.ROOT.resolve(module).resolve("pom.xml"));
    return Desk.all("(?m)^  <artifactId>(.*)</artifactId>", pom).get(0);
  }

  /** Fills a new folder as {@code mvn install} would, and links the user's other libraries. */
  static void install(Path repository) throws IOException {
    Path group = repository.resolve("dev/garrison");
    for (String module : Iterables.concat(List.of(""), Modules.of(Desk.ROOT))) {
      String artifact = artifact(module);
      String name = artifact + "-" + version();
      Path from = Desk.ROOT.resolve(module);
      Path to = Files.createDirectories(group.resolve(artifact).resolve(version()));
      Files.copy(from.resolve("pom.xml"), to.resolve(name + ".pom"));
      for (String ending : List.of(".jar", "-all.jar", "-test-kit.jar")) {
        // Spark's jar is built without the version in its name.
        Path jar =
            from.resolve("target").resolve((module.equals("spark") ? artifact : name) + ending);
        if (Files.exists(jar)) {
          Files.copy(jar, to.resolve(name + ending));
        }
      }
    }
    for (Path other : MoreFiles.listFiles(Path.of(System.getProperty("localRepository")))) {
      if (!other.endsWith("dev")) {
        Files.createSymbolicLink(repository.resolve(other.getFileName()), other);
      }
    }
  }
}
