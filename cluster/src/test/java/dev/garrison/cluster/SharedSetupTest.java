package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.attacks.Attack;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeOptions;
import dev.garrison.cluster.node.NodeServer;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.objectives.Objective;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plugins of the user's that are not the same everywhere. */
@Tag("gate")
class SharedSetupTest {
  private static final String SOURCE =
      """
      package org.example;

      import dev.garrison.attacks.LocalAttack;
      import dev.garrison.core.Plugin;

      @Plugin(name = "nobody", summary = "a test")
      public final class Nobody implements LocalAttack {
        public final int version = %d;
      }
      """;

  @TempDir private Path folder;
  private int generation;

  /** A class folder with one local attack. */
  private Path plugin(int version) throws IOException {
    Path place = Files.createDirectories(folder.resolve("plugin-" + version));
    Path source = Files.writeString(folder.resolve("Nobody.java"), SOURCE.formatted(version));
    String[] words = {
      "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", "" + place, "" + source
    };
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, words));
    return place;
  }

  private static PluginRegistry registry(Path plugin) throws URISyntaxException {
    Path tests =
        Path.of(ToyExperiment.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    return PluginRegistry.load(
        List.of(
            Attack.KIND, Experiment.KIND, Codec.KIND, Partition.KIND, Objective.KIND, Model.KIND),
        List.of(tests, plugin));
  }

  private ToServer open(int port, Map<String, String> plugins) throws InterruptedException {
    // The node may not have noticed yet that the previous connection has ended
    Open.Builder open = TestRuns.toy().setGeneration(++generation).putAllPlugins(plugins);
    open.addAttacked(0).getLocalAttackBuilder().setName("nobody");
    try (RawClient client = new RawClient(port)) {
      client.open(open);
      return client.message();
    }
  }

  @Test
  void aPluginFromAnotherVersionOfItsJarIsRefused() throws Exception {
    Map<String, String> same;
    Map<String, String> other;
    try (PluginRegistry server = registry(plugin(1))) {
      same = SharedSetup.plugins(server);
    }
    try (PluginRegistry server = registry(plugin(2))) {
      other = SharedSetup.plugins(server);
    }
    NodeOptions options =
        new NodeOptions(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            ImmutableList.of(),
            TestNodes.SERVER,
            Limits.DEFAULT);
    try (PluginRegistry registry = registry(plugin(1));
        NodeServer node = NodeServer.start(registry, options)) {
      assertEquals(
          "the code of attack nobody is not the one that the parameter server has; deploy again, and give both the same --plugins",
          open(node.port(), other).getRefused().getReason());
      assertTrue(open(node.port(), same).hasReady());
      // Plugins that only one of the two has are no harm until they are needed.
      assertTrue(open(node.port(), Map.of()).hasReady());
      assertTrue(open(node.port(), Map.of("model mine", "0")).hasReady());
    }
  }
}
