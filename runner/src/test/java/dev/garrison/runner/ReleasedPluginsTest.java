package dev.garrison.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.io.MoreFiles;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.ProtocolFault;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/**
 * Plugins written for release 7340539 give its results. They are compiled twice: against today's
 * classes, and against that release's declarations of the types that differ ({@code
 * compatibility/api}), which yields the class files that its users have.
 */
class ReleasedPluginsTest {
  private static final Path SOURCES = Path.of("src/test/resources/compatibility");

  @TempDir static Path recompiled;
  @TempDir static Path released;

  /** Both folders, or one if their class files are identical. */
  private static List<Path> builds;

  @BeforeAll
  static void compileBoth() throws IOException {
    compile("-d", recompiled.toString());
    compile(
        "-d",
        released.toString(),
        "-sourcepath",
        SOURCES.resolve("api").toString(),
        "-Xprefer:source",
        "-implicit:none");
    boolean identical = true;
    for (Path file : MoreFiles.listFiles(released.resolve("org/example"))) {
      identical &= Files.mismatch(file, recompiled.resolve(released.relativize(file))) < 0;
    }
    builds = identical ? List.of(released) : List.of(released, recompiled);
  }

  private static void compile(String... options) throws IOException {
    List<String> words = new ArrayList<>(List.of(options));
    words.add("-proc:none");
    MoreFiles.listFiles(SOURCES.resolve("plugins")).forEach(file -> words.add(file.toString()));
    Outcome javac =
        Outcome.of(
            () ->
                ToolProvider.getSystemJavaCompiler()
                    .run(null, null, null, words.toArray(String[]::new)));
    assertEquals(0, javac.status(), javac.err());
  }

  private static Outcome train(Path plugins, String options) {
    List<String> words = new ArrayList<>(List.of("--plugins", plugins.toString()));
    words.addAll(Splitter.on(' ').splitToList(options + " --max-step 10 --checkpoint-dir -"));
    return Runs.run(words.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/compatibility/results.txt", delimiter = '|')
  @Tag("gate")
  void givesTheReleasedResult(double accuracy, double loss, String options) {
    for (Path plugins : builds) {
      Outcome outcome = train(plugins, options);
      assertEquals(0, outcome.status(), outcome.err());
      assertEquals(accuracy, outcome.result("top1-X-acc"));
      assertEquals(loss, outcome.result("loss"));
    }
  }

  @Test
  void aRuleKeepsItsGuardsBehindAStepThatMergesRows() {
    String pairs = "--experiment logreg --pre-aggregators pairs --aggregator ";
    for (Path plugins : builds) {
      Outcome monna =
          train(
              plugins, pairs + "monna --trusted-workers 3 --nb-workers 14 --nb-decl-byz-workers 1");
      assertEquals(2, monna.status(), monna.err());
      assertTrue(monna.err().contains("monna"), monna.err());
      Outcome median = train(plugins, pairs + "median --nb-workers 6 --nb-decl-byz-workers 2");
      assertEquals(2, median.status(), median.err());
      assertTrue(median.err().contains("n >= 2f + 1"), median.err());
    }
  }

  /** A duplicate changes no result, so training alone would not show that it is lost. */
  @Test
  void aMisbehaviourBecomesAProtocolFault() {
    Seed seed = new Seed(5);
    for (Path plugins : builds) {
      try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of(plugins))) {
        Attack attack =
            registry.create(
                Attack.KIND, PluginSpec.of("sends-twice"), Bindings.none().with(Seed.class, seed));
        assertEquals(
            Optional.of(new ProtocolFault(ProtocolFault.Kind.DUPLICATE, seed)),
            ((LocalAttack) attack).protocolFault(0));
      }
    }
  }

  @Test
  void theLibraryExampleRuns() throws Exception {
    for (Path classes : builds) {
      try (URLClassLoader loader =
              new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
          Printed printed = new Printed()) {
        loader
            .loadClass("org.example.ReadmeMedian")
            .getMethod("main", String[].class)
            .invoke(null, (Object) new String[0]);
        assertEquals("[5.0, -5.0]", printed.out().strip());
      }
    }
  }
}
