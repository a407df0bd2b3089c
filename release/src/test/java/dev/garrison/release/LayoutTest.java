package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Joiner;
import com.google.common.io.MoreFiles;
import dev.garrison.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Holds the order of the modules and the names of their packages to docs/architecture.md. */
class LayoutTest {
  private static final List<String> PRODUCT =
      List.of(
          "core",
          "aggregators",
          "attacks",
          "data",
          "experiments",
          "cluster",
          "sites",
          "results",
          "runner",
          "compare",
          "tools",
          "deploy",
          "spark",
          "cloud",
          "benchmarks");

  /** The manual shows classes of data in these packages, so they keep their names. */
  private static final Set<String> PINNED =
      Set.of(
          "dev.garrison.experiments",
          "dev.garrison.experiments.datasets",
          "dev.garrison.experiments.schema");

  @Test
  void aModuleDependsOnlyOnThoseBeforeIt() throws IOException {
    List<String> modules = new ArrayList<>(Modules.of(Desk.ROOT));
    modules.removeIf(module -> module.startsWith("dev/") || module.equals("release"));
    assertEquals(PRODUCT, modules);
    for (int i = 0; i < modules.size(); i++) {
      String pom = Desk.read(modules.get(i) + "/pom.xml");
      List<String> later = new ArrayList<>(modules.subList(i + 1, modules.size()));
      later.removeIf(module -> !pom.contains("<artifactId>garrison-" + module + "<"));
      assertEquals(List.of(), later, modules.get(i) + " depends on a later module");
    }
  }

  @Test
  void packagesBeginWithTheNameOfTheirModule() throws IOException {
    for (String module : PRODUCT) {
      Set<String> strangers = packages(module, "main");
      strangers.removeIf(name -> (name + ".").startsWith("dev.garrison." + module + "."));
      assertEquals(module.equals("data") ? PINNED : Set.of(), strangers, module);
    }
  }

  @Test
  void noPackageIsCalledInternal() throws IOException {
    for (String module : PRODUCT) {
      Set<String> names = packages(module, "main");
      names.addAll(packages(module, "test"));
      names.removeIf(name -> !name.contains(".internal"));
      assertEquals(Set.of(), names, module);
    }
  }

  private static Set<String> packages(String module, String sourceSet) throws IOException {
    Path sources = Desk.ROOT.resolve(module).resolve("src/" + sourceSet + "/java");
    Set<String> names = new TreeSet<>();
    for (Path file : MoreFiles.fileTraverser().depthFirstPreOrder(sources)) {
      if (Files.isRegularFile(file)) {
        names.add(Joiner.on('.').join(sources.relativize(file.getParent())));
      }
    }
    return names;
  }
}
