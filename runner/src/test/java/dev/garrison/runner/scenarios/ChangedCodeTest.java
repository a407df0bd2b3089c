package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeOptions;
import dev.garrison.cluster.node.NodeServer;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits a user's code between two commands, and between a node and its server. */
@Tag("gate")
class ChangedCodeTest {
  @TempDir private Path folder;
  private OwnNet net;

  @BeforeEach
  void compile() throws IOException {
    net = new OwnNet(folder);
  }

  private Outcome run(String options) {
    return Runs.run(
        "--dataset blobs,features:4 --model own-net --aggregator average --nb-workers 2 --no-progress --plugins %s %s"
            .formatted(Joiner.on(' ').join(net.places()), options)
            .split(" "));
  }

  private static Outcome assertSays(int status, String text, Outcome outcome) {
    assertEquals(status, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(text), outcome.err());
    return outcome;
  }

  @Test
  void aFinishedRunIsNotTheResultOfAnEditedModel() throws IOException {
    String until = "--checkpoint-dir " + folder.resolve("run") + " --until-step ";
    double loss = run(until + 2).result("loss");
    assertFalse(run(until + 2).err().contains("changed"));

    net.editLibrary("Math.abs(-1)");
    assertEquals(
        loss,
        assertSays(0, "a library of model own-net; the earlier code", run(until + 2))
            .result("loss"));

    net.editSetting();
    assertSays(2, "was finished before the model's graph changed", run(until + 2));
    assertNotEquals(loss, run(until + "2 --resume-with-changes").result("loss"));
    assertSays(0, "a library of model own-net, the model's graph", run(until + 3));
  }

  @Test
  void aJavaProgramDoesNotGetTheRunOfAnotherModelObject() throws IOException {
    RunConfig config =
        RunConfig.builder()
            .aggregator("average")
            .workers(2)
            .option("until-step", "2")
            .runDir(folder.resolve("run"))
            .quiet()
            .build();
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, net.places())) {
      Experiment experiment =
          Experiment.create(
              registry, PluginSpec.parse("blobs,features:4,model:own-net"), new Seed(0));
      Training.fit(config, experiment).close();
      Training.fit(config, experiment).close();
      net.editSetting();
      String message =
          assertThrows(UserException.class, () -> Training.fit(config, experiment)).getMessage();
      assertTrue(message.contains("the model's graph changed"), message);
    }
  }

  @Test
  void aNodeRefusesAnotherLibrary() throws IOException {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, net.places());
        NodeServer node = start(registry)) {
      Outcome same = runOn(node);
      assertEquals(0, same.status(), same.err());
      net.editLibrary("2");
      assertSays(2, "a library of model own-net is not the one", runOn(node));
    }
  }

  @Test
  void aNodeRefusesOnlyForCodeThatTheRunUses() throws IOException {
    compileAttack(1);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, net.places());
        NodeServer node = start(registry)) {
      compileAttack(2);
      Outcome unused = runOn(node);
      assertEquals(0, unused.status(), unused.err());
      assertSays(
          2,
          "the code of attack idle is not the one",
          runOn(node, " --nb-real-byz-workers 1 --attack idle"));
    }
  }

  /** Puts a local attack into the model's class folder. */
  private void compileAttack(int version) throws IOException {
    String source =
        """
        @dev.garrison.core.Plugin(name = "idle", summary = "does nothing")
        public final class Idle implements dev.garrison.attacks.LocalAttack { int version = %d; }
        """
            .formatted(version);
    UserSources.compile(
        net.places().get(0), List.of(Files.writeString(folder.resolve("Idle.java"), source)));
  }

  @Test
  void aNodeRefusesAnotherGraphFromTheSameClasses() throws IOException {
    // The node and the server load the library separately, so each has its own factor.
    net.editLibrary("1 + Library.class.hashCode() / 2e9f");
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, net.places());
        NodeServer node = start(registry)) {
      assertSays(2, "the model's graph is not the one", runOn(node));
    }
  }

  private static NodeServer start(PluginRegistry registry) throws IOException {
    return NodeServer.start(
        registry,
        new NodeOptions(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            ImmutableList.of(),
            new TaskId("ps", 0),
            Limits.DEFAULT));
  }

  private Outcome runOn(NodeServer node) throws IOException {
    return runOn(node, "");
  }

  private Outcome runOn(NodeServer node, String options) throws IOException {
    return run(
        "--max-step 2 --checkpoint-dir - --insecure --no-wait --server {\"ps\":[\"127.0.0.1:%d\"],\"workers\":[\"127.0.0.1:%d\"]}"
                .formatted(FreePorts.take(1)[0], node.port())
            + options);
  }
}
