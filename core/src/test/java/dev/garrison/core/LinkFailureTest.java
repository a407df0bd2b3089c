package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.samples.Greeting;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plugins that load, but were compiled against methods that are gone. */
class LinkFailureTest {
  @TempDir Path folder;

  private PluginRegistry withEmptiedBase(String members) throws IOException {
    String base = "package org.example; public abstract class Base {%s}";
    Compiler.compile(
        folder,
        "Base",
        base.formatted("public String text() { return null; } String gone() { return null; }"));
    Compiler.compile(
        folder,
        "Hey",
        "package org.example; import dev.garrison.core.*; import dev.garrison.core.samples.*;"
            + Compiler.plugin("hey")
            + "public final class Hey extends Base implements Greeting {"
            + members
            + "}");
    Compiler.compile(folder, "Base", base.formatted(""));
    return PluginRegistry.load(List.of(Greeting.KIND), List.of(folder));
  }

  private static Greeting create(PluginRegistry registry) {
    return registry.create(Greeting.KIND, PluginSpec.of("hey"), Bindings.none());
  }

  private void assertOneLine(String members, String method) throws IOException {
    try (PluginRegistry registry = withEmptiedBase(members)) {
      Throwable failure =
          new IllegalStateException(
              "worker 3", assertThrows(LinkageError.class, create(registry)::text));
      Outcome outcome = Outcome.of(() -> Failure.report(failure, System.err));
      assertEquals(2, outcome.status());
      assertEquals(
          List.of("error: " + PluginBlame.reason(failure, registry)),
          outcome.err().lines().toList());
      assertTrue(
          outcome
              .err()
              .matches("error: plugin class org.example.Hey .*" + method + ".*recompile.*\\R"),
          outcome.err());
    }
  }

  @Test
  void aCallOfAMissingMethodNamesTheCaller() throws IOException {
    assertOneLine("public String text() { return gone(); }", "there is no method .*gone");
  }

  @Test
  void anUnimplementedMethodNamesTheClassThatLacksIt() throws IOException {
    assertOneLine("", "text");
  }

  @Test
  @Tag("gate")
  void aConstructorThatDoesNotLinkIsRefused() throws IOException {
    try (PluginRegistry registry = withEmptiedBase("public Hey() { gone(); }")) {
      String message = assertThrows(UserException.class, () -> create(registry)).getMessage();
      assertTrue(message.matches("plugin class org.example.Hey .*no method .*gone.*"), message);
    }
  }

  @Test
  void anErrorOutsidePluginsStaysABug() {
    assertEquals(Optional.empty(), LinkFailure.behind(new NoSuchMethodError("gone")));
  }
}
