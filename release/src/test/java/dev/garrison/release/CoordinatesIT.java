package dev.garrison.release;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Joiner;
import dev.garrison.testing.Modules;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A project that depends on one Maven coordinate of the latest release still gets all of its public
 * types. japicmp compares the merged jars, and would miss a type that has moved out of reach. Long,
 * since it runs Maven.
 */
@Tag("process")
@Tag("long")
class CoordinatesIT {
  private static final String POM =
      """
      <project>
        <modelVersion>4.0.0</modelVersion>
        <groupId>org.example</groupId><artifactId>%s</artifactId><version>1</version>
        %s
      </project>
      """;
  private static final String DEPENDENCY =
      """
      <dependencies><dependency>
        <groupId>dev.garrison</groupId><artifactId>%s</artifactId><version>%s</version>
      </dependency></dependencies>
      """;

  /** Asking for the methods links each class, and loads the types in its signatures. */
  private static final String PROGRAM =
      """
      class Use {
        public static void main(String[] args) {
          Class<?>[] types = {%s};
          for (Class<?> type : types) type.getMethods();
          System.out.print(types.length);
        }
      }
      """;

  @TempDir private Path folder;

  @Test
  @Timeout(600)
  void eachCoordinateAloneCompilesAndLinksItsReleasedTypes() throws Exception {
    Path release = Release.latest().home();
    Map<String, Integer> counts = new LinkedHashMap<>();
    for (String module : Modules.of(release)) {
      Path sources = release.resolve(module).resolve("src/main/java");
      if (Files.isDirectory(sources) && !module.equals("test-fixtures")) {
        List<String> literals = classLiterals(sources);
        writeProject(module, literals);
        counts.put(module, literals.size());
      }
    }
    String modules =
        counts.keySet().stream().map("<module>%s</module>"::formatted).collect(joining());
    Files.writeString(
        folder.resolve("pom.xml"),
        POM.formatted("all", "<packaging>pom</packaging><modules>" + modules + "</modules>"));
    MavenRepository.install(folder.resolve("repository"));
    Desk desk = new Desk(folder);
    String plugin =
        Desk.all("maven-dependency-plugin</artifactId>\\s*<version>(.*)<", Desk.read("pom.xml"))
            .get(0);
    for (String scope : List.of("compile", "runtime")) {
      desk.run(
          0,
          "mvn -B -q -Dmaven.repo.local=repository org.apache.maven.plugins:maven-dependency-plugin:%s:build-classpath -DincludeScope=%s -Dmdep.outputFile=%s >&2"
              .formatted(plugin, scope, scope));
    }

    for (Map.Entry<String, Integer> project : counts.entrySet()) {
      String module = project.getKey();
      // An application on Spark gets Spark's own jars from its cluster.
      String provided = module.equals("spark") ? Desk.read("spark/target/classpath.txt") : ".";
      String command =
          "cd %s && javac -proc:none -cp \"$(cat compile):%s\" Use.java && java -cp \"$(cat runtime):%s:.\" Use"
              .formatted(module, provided, provided);
      assertEquals(project.getValue().toString(), desk.run(0, command).out(), module);
    }
  }

  private void writeProject(String module, List<String> literals) throws IOException {
    Path project = Files.createDirectory(folder.resolve(module));
    String dependency =
        DEPENDENCY.formatted(MavenRepository.artifact(module), MavenRepository.version());
    Files.writeString(project.resolve("pom.xml"), POM.formatted(module, dependency));
    Files.writeString(project.resolve("Use.java"), PROGRAM.formatted(String.join(", ", literals)));
  }

  /** Returns a literal for each public top-level type that is not marked as internal. */
  private static List<String> classLiterals(Path sources) throws IOException {
    List<String> literals = new ArrayList<>();
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        String code = Files.readString(file);
        if (code.contains("\npublic ") && !code.contains("\n@Internal")) {
          literals.add(
              Joiner.on('.').join(sources.relativize(file)).replaceFirst("java$", "class"));
        }
      }
    }
    return literals;
  }
}
