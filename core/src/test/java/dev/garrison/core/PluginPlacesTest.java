package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.samples.Farewell;
import dev.garrison.core.samples.Greeting;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plugins from the user's class folders and jars. */
class PluginPlacesTest {
  @TempDir Path temp;

  @Test
  void aClassFolderAddsItsPlugins() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("Hey", "hey"));
    try (PluginRegistry registry = load(folder)) {
      assertEquals(
          List.of("bare", "everything", "hello", "hey"),
          registry.list(Greeting.KIND).stream().map(PluginDescription::name).toList());
      assertEquals("Hey", text(registry, "hey"));
      assertEquals("Hey", text(registry, "org.example.Hey"));
      assertEquals("hello world", text(registry, "hello"));
    }
  }

  @Test
  void aJarAddsItsPlugins() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("Hey", "hey"));
    try (PluginRegistry registry = load(Compiler.jar(folder, temp.resolve("hey.jar")))) {
      assertEquals("Hey", text(registry, "hey"));
      assertEquals("Hey", text(registry, "org.example.Hey"));
    }
  }

  /** As where a program makes several runs side by side. */
  @Test
  @Tag("gate")
  void severalMayLoadAJarAtATime() throws Exception {
    Path folder = temp.resolve("many");
    int plugins = Tier.choose(5, 50);
    for (int k = 0; k < plugins; k++) {
      Compiler.compile(folder, "Hey" + k, Compiler.greeting("Hey" + k, "hey" + k));
    }
    Path jar = Compiler.jar(folder, temp.resolve("many.jar"));
    ExecutorService threads = Executors.newFixedThreadPool(8);
    try {
      List<? extends Future<?>> loads =
          IntStream.range(0, 80)
              .mapToObj(k ->
                  threads.submit(() -> {
                    try (PluginRegistry registry = load(jar)) {
                      assertEquals(3 + plugins, registry.list(Greeting.KIND).size());
                    }
                  }))
              .toList();
      for (Future<?> load : loads) {
        load.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  @Test
  void aJarIsKnownByWhatIsInIt() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("Hey", "hey"));
    Path jar = Compiler.jar(folder, temp.resolve("hey.jar"));
    Map<String, String> hashes = hashes(folder);
    assertEquals(Set.of("greeting hey"), hashes.keySet());
    assertEquals(hashes, hashes(jar));

    Files.writeString(folder.resolve("words.txt"), "ahoy");
    assertNotEquals(hashes, hashes(folder));
    assertNotEquals(hashes, hashes(Compiler.jar(folder, temp.resolve("ahoy.jar"))));
  }

  private static Map<String, String> hashes(Path place) {
    try (PluginRegistry registry = load(place)) {
      assertEquals(Map.of(), registry.hashes(List.of(Farewell.class)));
      return registry.hashes(List.of(Greeting.class));
    }
  }

  @Test
  void severalPlacesSeeEachOther() throws IOException {
    Path library = temp.resolve("library");
    Compiler.compile(
        library, "Words", "package org.example; public final class Words { Words() {} }");
    Compiler.compile(
        library,
        "Base",
        "package org.example; public class Base { public String text() { return \"base\"; } }");
    Path plugins = temp.resolve("plugins");
    Files.createDirectories(plugins.resolve("org/example"));
    Files.copy(
        library.resolve("org/example/Base.class"), plugins.resolve("org/example/Base.class"));
    Compiler.compile(
        plugins,
        "Hey",
        "package org.example; import dev.garrison.core.*; import dev.garrison.core.samples.*;"
            + Compiler.plugin("hey")
            + "public final class Hey extends Base implements Greeting { public Hey() {} }");
    Files.delete(plugins.resolve("org/example/Base.class"));
    Path jar = Compiler.jar(library, temp.resolve("library.jar"));
    try (PluginRegistry registry = load(plugins, jar)) {
      assertEquals("base", text(registry, "hey"));
    }
  }

  @Test
  void aJarMayHoldClassesThatCannotBeLoaded() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("Hey", "hey"));
    compile("Gone", "package org.example; public class Gone {}");
    compile("Orphan", "package org.example; public class Orphan extends Gone {}");
    Files.delete(folder.resolve("org/example/Gone.class"));
    Files.write(folder.resolve("module-info.class"), new byte[] {1, 2, 3});
    try (PluginRegistry registry = load(Compiler.jar(folder, temp.resolve("hey.jar")))) {
      assertEquals("Hey", text(registry, "hey"));
    }
  }

  @Test
  void aPluginThatCannotBeLoadedIsNamed() throws IOException {
    Path folder = compile("Gone", "package org.example; public class Gone {}");
    compile("Hey", Compiler.greeting("Hey", "hey").replace("class Hey", "class Hey extends Gone"));
    Files.delete(folder.resolve("org/example/Gone.class"));
    assertOnlyHeyIsLost(folder);
  }

  @Test
  void aConstructorThatCannotBeReadIsNamed() throws IOException {
    Path folder = compile("Gone", "package org.example; public class Gone {}");
    compile(
        "Hey",
        Compiler.greeting("public final", "Hey", Compiler.plugin("hey"), "public Hey(Gone g) {}"));
    Files.delete(folder.resolve("org/example/Gone.class"));
    assertOnlyHeyIsLost(folder);
  }

  @Test
  void anArgumentWhoseTypeIsGoneIsNamed() throws IOException {
    Path folder = compile("Gone", "package org.example; public enum Gone {}");
    compile(
        "Hey",
        Compiler.greeting(
            "public final",
            "Hey",
            Compiler.plugin("hey"),
            "public Hey(@Arg(name = \"g\", help = \"h\") java.util.Optional<Gone> g) {}"));
    Files.delete(folder.resolve("org/example/Gone.class"));
    assertOnlyHeyIsLost(folder);
  }

  private void assertOnlyHeyIsLost(Path folder) throws IOException {
    compile("Ho", Compiler.greeting("Ho", "ho"));
    String problem =
        "plugin class org.example.Hey cannot be loaded: there is no class org.example.Gone;"
            + " recompile it against this Garrison (see docs/upgrading.md), or add its libraries"
            + " to --plugins";
    try (PluginRegistry registry = load(folder)) {
      assertEquals("Ho", text(registry, "ho"));
      assertEquals(List.of(problem), registry.problems());
      for (String name : List.of("hey", "org.example.Hey")) {
        assertEquals(
            "greeting \"" + name + "\": " + problem,
            assertThrows(UserException.class, () -> text(registry.foundOnly(), name)).getMessage());
      }
      assertTrue(
          assertThrows(UserException.class, () -> text(registry, "he"))
              .getMessage()
              .startsWith("unknown greeting"));
    }
  }

  @Test
  void aClassWithoutTheAnnotationIsNamedUnlessTheNameCameFromAnotherMachine() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("public final", "Hey", "", "public Hey() {}"));
    try (PluginRegistry registry = load(folder)) {
      assertEquals(
          "unknown greeting \"howdy\"; the class org.example.Hey needs the annotation @Plugin to be"
              + " found; available: bare, everything, hello",
          assertThrows(UserException.class, () -> text(registry, "howdy")).getMessage());
      assertEquals(
          "unknown greeting \"howdy\"; available: bare, everything, hello",
          assertThrows(UserException.class, () -> text(registry.foundOnly(), "howdy"))
              .getMessage());
    }
  }

  @Test
  void aPackagesOwnFolderIsNotTakenForAStaleBuild() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("Hey", "hey"));
    try (PluginRegistry registry = load(folder.resolve("org/example"))) {
      String message = assertThrows(UserException.class, () -> text(registry, "hey")).getMessage();
      assertTrue(message.endsWith("give --plugins the folder that you gave to javac -d"), message);
    }
  }

  @Test
  void aUsersPluginTakesABundledName() throws IOException {
    try (PluginRegistry registry = load(compile("Hey", Compiler.greeting("Hey", "hello")))) {
      assertEquals("Hey", text(registry, "hello"));
      assertEquals(
          List.of(
              "greeting \"hello\" means org.example.Hey of --plugins; the bundled one is dev.garrison.core.samples.Hello"),
          registry.replacements());
    }
  }

  @Test
  void aUsersAliasTakesABundledAlias() throws IOException {
    String annotation = "@Plugin(name = \"hey\", aliases = \"hi\", summary = \"a test\")";
    Path folder =
        compile("Hey", Compiler.greeting("public final", "Hey", annotation, "public Hey() {}"));
    try (PluginRegistry registry = load(folder)) {
      assertEquals("Hey", text(registry, "hi"));
      assertEquals(
          "dev.garrison.core.samples.Hello",
          registry.describe(Greeting.KIND, "hello").type().getName());
    }
  }

  @Test
  void theSameClassInTwoPlacesIsOnePlugin() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("Hey", "hey"));
    try (PluginRegistry registry = load(folder, Compiler.jar(folder, temp.resolve("hey.jar")))) {
      assertEquals("Hey", text(registry, "hey"));
    }
  }

  @Test
  void whatIsNoPluginIsRefused() throws IOException {
    assertRefused(
        "org.example.Hey: a plugin is a public final class",
        compile(
            "Hey", Compiler.greeting("public", "Hey", Compiler.plugin("hey"), "public Hey() {}")));
    assertRefused(
        "org.example.Hey: a plugin has one public constructor, this class has 0",
        compile(
            "Hey", Compiler.greeting("public final", "Hey", Compiler.plugin("hey"), "Hey() {}")));
    assertRefused(
        "org.example.Hey: a plugin has one public constructor, this class has 2",
        compile(
            "Hey",
            Compiler.greeting(
                "public final",
                "Hey",
                Compiler.plugin("hey"),
                "public Hey() {} public Hey(Seed seed) {}")));
    assertRefused(
        "org.example.Hey: unsupported argument type char",
        compile(
            "Hey",
            Compiler.greeting(
                "public final",
                "Hey",
                Compiler.plugin("hey"),
                "public Hey(@Arg(name = \"c\", help = \"h\") char c) {}")));
    assertRefused(
        "org.example.Hey: a @Plugin implements one of dev.garrison.core.samples.Greeting,"
            + " dev.garrison.core.samples.Farewell",
        compile("Hey", Compiler.greeting("Hey", "hey").replace("implements Greeting", "")));
  }

  @Test
  void aShorthandConstructorIsIgnored() throws IOException {
    String constructors = "@dev.garrison.core.marks.Shorthand public Hey(int i) {} public Hey() {}";
    Path folder =
        compile(
            "Hey", Compiler.greeting("public final", "Hey", Compiler.plugin("hey"), constructors));
    try (PluginRegistry registry = load(folder)) {
      assertEquals("Hey", text(registry, "hey"));
    }
  }

  @Test
  void aBundledPackageIsScannedOnce() throws IOException {
    assertSame(BundledPlugins.beside(Greeting.class), BundledPlugins.beside(Farewell.class));
  }

  @Test
  void whatIsNotProvidedIsSaidInTheWordsOfItsType() throws IOException {
    String constructor =
        "@Provided(\"the time of day\") public interface Clock {} public Hey(Clock clock) {}";
    Path folder =
        compile(
            "Hey", Compiler.greeting("public final", "Hey", Compiler.plugin("hey"), constructor));
    try (PluginRegistry registry = load(folder)) {
      UserException refused = assertThrows(UserException.class, () -> text(registry, "hey"));
      assertEquals(
          "hey: needs the time of day (Clock), which is not provided here; provided: nothing",
          refused.getMessage());
    }
  }

  @Test
  void aClassNameIsHeldToTheSameRules() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("Hey", "hey"));
    try (PluginRegistry registry = load(folder)) {
      UserException refused =
          assertThrows(
              UserException.class, () -> registry.describe(Farewell.KIND, "org.example.Hey"));
      assertEquals(
          "org.example.Hey: not a @Plugin that implements dev.garrison.core.samples.Farewell",
          refused.getMessage());
    }
  }

  @Test
  void sourcesWithoutClassesGetAHintToCompileThem() throws IOException {
    Path source = Files.createDirectories(temp.resolve("org/example")).resolve("Hey.java");
    Files.writeString(source, Compiler.greeting("Hey", "hey"));
    String hint =
        "--plugins %s: has Java source but no compiled class; compile it with javac -d FOLDER as in docs/plugins.md, and give that folder";
    assertRefused(hint.formatted(source), source);
    try (PluginRegistry registry = load(temp)) {
      assertEquals(List.of(hint.formatted(temp)), registry.problems());
      assertEquals("hello world", text(registry, "hello"));
      for (String name : List.of("hey", "org.example.Hey")) {
        String said = assertThrows(UserException.class, () -> text(registry, name)).getMessage();
        assertTrue(said.endsWith(hint.formatted(temp)), said);
      }
    }
  }

  @Test
  void sourcesBesideTheirClassesAreNoProblem() throws IOException {
    Path folder = compile("Hey", Compiler.greeting("Hey", "hey"));
    Files.writeString(folder.resolve("Hey.java"), Compiler.greeting("Hey", "hey"));
    try (PluginRegistry registry = load(folder)) {
      assertEquals(List.of(), registry.problems());
    }
  }

  @Test
  void aPlaceThatIsNotThereIsRefused() {
    Path nowhere = temp.resolve("nowhere");
    assertRefused(
        "--plugins " + nowhere + ": no such jar or class folder, or it is not readable", nowhere);
  }

  @Test
  void aRelativePlaceThatIsNotThereSaysWhereItWasSought() {
    String message =
        assertThrows(UserException.class, () -> load(Path.of("no/classes")).close()).getMessage();
    assertTrue(message.contains("starts at " + Path.of("").toAbsolutePath() + ";"), message);
    assertTrue(message.endsWith("give the whole path, or work in the folder that has it"), message);
  }

  @Test
  void aFileThatIsNoJarIsRefused() throws IOException {
    Path text = Files.writeString(temp.resolve("notes.jar"), "this is no jar");
    UserException refused = assertThrows(UserException.class, () -> load(text).close());
    assertTrue(
        refused.getMessage().startsWith("--plugins " + text + ": not a jar or class folder: "),
        refused.getMessage());
  }

  private Path compile(String type, String source) throws IOException {
    return Compiler.compile(temp.resolve("classes"), type, source);
  }

  private static PluginRegistry load(Path... places) {
    return PluginRegistry.load(List.of(Greeting.KIND, Farewell.KIND), List.of(places));
  }

  private static String text(PluginRegistry registry, String name) {
    return registry.create(Greeting.KIND, PluginSpec.of(name), Bindings.none()).text();
  }

  private static void assertRefused(String message, Path... places) {
    UserException refused = assertThrows(UserException.class, () -> load(places).close());
    assertEquals(message, refused.getMessage());
  }
}
