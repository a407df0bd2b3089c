package dev.garrison.tools.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeOptions;
import dev.garrison.cluster.node.NodeServer;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.ResetWarning;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs whose only node fails after step 3. */
@Tag("gate")
class ResetRecordTest {
  private static final String RESET = ResetWarning.of(4, "workers 0, 1, 2").text();

  @TempDir private Path folder;
  private final PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
  private final int port = FreePorts.take(1)[0];
  private NodeServer node = startNode();

  ResetRecordTest() throws IOException {}

  @AfterEach
  void close() {
    node.close();
    registry.close();
  }

  private NodeServer startNode() {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try {
      return NodeServer.start(
          registry,
          new NodeOptions(
              address, Optional.empty(), ImmutableList.of(), new TaskId("ps", 0), Limits.DEFAULT));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void restartNode() {
    node.close();
    node = startNode();
  }

  private void train(String codec, int steps, Runnable fault) {
    String words =
        "--dataset blobs --model jvm-logistic --nb-workers 3 --lr 0.001 --aggregator average --worker-momentum 0.9 --insecure --no-wait --step-timeout none --codec %s --until-step %d --checkpoint-dir %s --server {\"ps\":[\"127.0.0.1:0\"],\"workers\":[\"127.0.0.1:%d\"]}"
            .formatted(codec, steps, folder, port);
    ProgressView view =
        new ProgressView() {
          @Override
          public void step(long step, double loss) {
            if (step == 3) {
              fault.run();
            }
          }

          @Override
          public void evaluation(long step, String text) {}

          @Override
          public void close() {}
        };
    RunObserver observer =
        new RunObserver() {
          @Override
          public ProgressView progress(long first, long last) {
            return view;
          }
        };
    RunConfig config = RunConfig.of(Request.arguments(words.split(" ")));
    try (Training training = Training.observed(registry, config, new StopSignal(), observer)) {
      training.run();
    }
  }

  private List<String> resets() throws IOException {
    return RunOutcome.read(folder).warnings().stream()
        .filter(line -> line.startsWith("reset"))
        .toList();
  }

  private String verify(int status, String stretch) {
    Outcome outcome =
        Outcome.of(() -> Replay.run(new StopSignal(), folder.toString(), "--verify", stretch));
    assertEquals(status, outcome.status(), outcome.out() + outcome.err());
    return outcome.out();
  }

  @Test
  void plainMomentumIsRestoredExactly() throws IOException {
    train("float32", 5, this::restartNode);
    assertEquals(List.of(), resets());
    verify(0, "..");
  }

  @Test
  void aResetIsNamedEverywhereAlsoAfterAResume() throws IOException {
    train("top-k", 5, this::restartNode);
    train("top-k", 6, () -> {});
    assertEquals(List.of(RESET), resets());
    assertTrue(Files.readString(folder.resolve("outcome.json")).contains(RESET));
    assertTrue(Files.readString(folder.resolve("report.html")).contains("eset at step 4: "));
    String replay = verify(1, "..");
    assertTrue(replay.contains(RESET + "\ndiffers: step 4 "), replay);
    assertFalse(verify(0, "5..").contains("reset"));
  }

  @Test
  void aResumeThatRepeatsTheStepDropsItsReset() throws IOException {
    train("top-k", 5, this::restartNode);
    try (DirectoryStream<Path> last = Files.newDirectoryStream(folder, "model.ckpt-5.*")) {
      for (Path file : last) {
        Files.delete(file);
      }
    }
    train("top-k", 5, () -> {});
    assertEquals(List.of(), resets());
    verify(0, "..");
  }

  @Test
  void aCheckpointMadeWithoutTheNodeResetsItsWorkersOnResume() throws IOException {
    train("top-k", 3, node::close);
    assertEquals(List.of(), resets());
    node = startNode();
    train("top-k", 4, () -> {});
    assertEquals(List.of(RESET), resets());
  }
}
