package dev.garrison.deploy;

import static com.google.common.collect.Iterables.getOnlyElement;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.io.MoreFiles;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archive of classes that bin/share-classes keeps, with the real jars and a real JVM. */
@Tag("process")
@Tag("long") // Making an archive takes a training run at the lowest priority
class ClassArchiveIT {
  private static final Path JDK = Path.of(System.getProperty("java.home"));
  private static final String JARS = "runner/target/garrison/lib";

  @TempDir private Path home;

  @BeforeEach
  void build() throws IOException {
    assumeTrue(Files.exists(JDK.resolve("lib/server/classes.jsa")), "this JDK shares no classes");
    SourceTree.in(home);
    Files.copy(Path.of("../bin/share-classes"), home.resolve("bin/share-classes"));
    Path lib = Files.createDirectories(home.resolve(JARS));
    for (Path jar : MoreFiles.listFiles(Path.of("..", JARS))) {
      Files.copy(jar, lib.resolve(jar.getFileName()));
    }
  }

  @Test
  void oneStartMakesItAndTheNextUsesItUnlessTheUserDecides() throws Exception {
    assertFalse(startsFromArchive("-Xshare:auto"));
    assertEquals(List.of(), archives());

    assertFalse(startsFromArchive(""));
    Path archive = getOnlyElement(archives());
    assertTrue(startsFromArchive(""));
    assertFalse(startsFromArchive("-Xshare:auto"));

    Files.delete(archive);
    assertFalse(startsFromArchive(""));
  }

  private boolean startsFromArchive(String options) throws Exception {
    // The background process inherits descriptor 10, so cat ends only after it
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-o", "pipefail", "-c", "bin/runner --version 10>&1 | cat")
            .directory(home.toFile());
    Map<String, String> environment = builder.environment();
    environment.keySet().retainAll(List.of("PATH", "HOME"));
    environment.put("JAVA_HOME", JDK.toString());
    environment.put("GARRISON_JAVA_OPTS", "-Xlog:class+load " + options);
    Outcome outcome = Outcome.of(builder);
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.out().contains(" dev.garrison.runner.Main source: shared objects file");
  }

  private List<Path> archives() throws IOException {
    try (Stream<Path> files = Files.walk(home)) {
      return files.filter(file -> file.toString().endsWith(".jsa")).toList();
    }
  }
}
