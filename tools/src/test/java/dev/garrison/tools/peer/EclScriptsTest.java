package dev.garrison.tools.peer;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.OptionValues;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Training;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.QuickCases;
import dev.garrison.tools.detox.TinyMnist;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options of ECL-ISVR's three scripts, with two nodes, few images and one epoch. */
@Timeout(600)
class EclScriptsTest {
  private static final String OPTIONS =
      "--epochs 1 --batch_size 100 --l2_lambda 0.01 --model_name logistics --dataset_name fashion"
          + " --group_channels 32 --drop_rate 0.1 --last_drop_rate 0.5 --loglevel INFO"
          + " --train_data_length 10000 --cuda_device_no 0 --skip_plots --scheduler StepLR"
          + " --step_size 410 --gamma 0.9 --sleep_factor 0";

  private static final int MODEL_BYTES = (28 * 28 + 1) * 10 * Float.BYTES;

  @TempDir private Path folder;

  @BeforeEach
  void writeFiles() throws Exception {
    TinyMnist.write(folder.resolve("datas"), 300, 20);
    Files.writeString(
        folder.resolve("nodes"),
        """
        {"nodes": {"node0": {"device": "cuda", "round": 8, "edges": {"node1": 4}},
                   "node1": {"device": "cuda", "round": 8, "edges": {"node0": 0}}}}
        """);
    int[] ports = FreePorts.take(2);
    Files.writeString(
        folder.resolve("hosts"),
        IntStream.range(0, 2)
            .mapToObj(k ->
                "{\"name\":\"node%s\",\"addr\":\"localhost\",\"port\":\"%s\"}"
                    .formatted(k, ports[k]))
            .collect(joining(",", "{\"hosts\":[", "]}")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"PdmmISVR", "AdmmISVR", "DSgd"})
  @QuickCases(1)
  @Tag("gate")
  void theyExchangeModels(String method) throws Exception {
    FutureTask<Integer> other = new FutureTask<>(() -> run(method, "node1"));
    new Thread(other).start();
    assertEquals(List.of(0, 0), List.of(run(method, "node0"), other.get()));
    long sent = 0;
    long received = 0;
    for (String node : List.of("node0", "node1")) {
      List<StepMetrics> rounds = new ArrayList<>();
      MetricsFile.read(folder.resolve("results/" + node + "/metrics.csv"), rounds::add);
      StepMetrics last = rounds.get(rounds.size() - 1);
      // 100 local steps, 8 in a round
      assertEquals(13, last.step());
      List<EvaluationLine> scores =
          EvaluationFile.read(folder.resolve("results/" + node + "/eval"));
      assertEquals(0, scores.get(0).step());
      List<Double> losses = scores.stream().map(s -> s.metrics().get(EvaluationLine.LOSS)).toList();
      assertNotEquals(losses.get(0), losses.get(losses.size() - 1));
      sent += rounds.stream().mapToLong(StepMetrics::bytesOut).sum();
      received += rounds.stream().mapToLong(StepMetrics::bytesIn).sum();
    }
    assertTrue(Math.min(sent, received) >= MODEL_BYTES, sent + " sent, " + received + " received");
  }

  /** What real nodes learn depends on which of them runs ahead, so this is in virtual time. */
  @ParameterizedTest
  @ValueSource(strings = {"PdmmISVR", "AdmmISVR", "DSgd"})
  @QuickCases(1)
  @Tag("gate")
  void theyLearn(String method) {
    OptionValues options =
        PeerRequest.of(PeerOptions.SYNTAX.parse(words(method, "node0")))
            .run()
            .options()
            .without(Set.of("peers", "node", "insecure", "swap-timeout"));
    double loss = Training.run(RunConfig.of(options)).evaluation().loss();
    // The classes are equally frequent, so no model that ignores the image gets below log 10. The
    // slowest method, DSgd, gets 0.29 below it.
    assertTrue(loss < Math.log(10) - 0.2, "test loss " + loss);
  }

  private int run(String method, String node) throws InterruptedException {
    return Peer.run(new StopSignal(), words(method, node));
  }

  private String[] words(String method, String node) {
    List<String> words = new ArrayList<>(List.of(folder + "/datas", folder + "/results"));
    words.addAll(List.of(OPTIONS.split(" ")));
    words.addAll(List.of(method, node, folder + "/nodes", folder + "/hosts"));
    words.addAll(List.of("--lr", "0.002", "--swap_timeout", "10", "--async_step"));
    return words.toArray(String[]::new);
  }
}
