package dev.garrison.tools.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Doubles;
import dev.garrison.cluster.node.Limits;
import dev.garrison.cluster.node.NodeOptions;
import dev.garrison.cluster.node.NodeServer;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.PluginRegistry;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.runner.Main;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardedRunsTest {
  @TempDir Path folder;

  /** Few noisy rows with many columns, which a linear model overfits. */
  private void write(String name, int seed, int rows) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> lines = new ArrayList<>(List.of("a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,y"));
    while (lines.size() <= rows) {
      double[] x = random.doubles(16, -1, 1).toArray();
      lines.add(Doubles.join(",", x) + (x[0] > random.nextDouble(-1, 1) ? ",yes" : ",no"));
    }
    Files.write(folder.resolve(name), lines);
  }

  @BeforeEach
  void writeShards() throws IOException {
    Files.createDirectory(folder.resolve("d"));
    write("d/0.csv", 0, 30);
    write("d/1.csv", 1, 10);
    write("test.csv", 2, 300);
    Outcome written =
        Outcome.of(() -> Data.run(words("csv,label:y,file:@d --write-manifest @m.json")));
    assertEquals(0, written.status(), written.err());
  }

  private String[] words(String command) {
    return Splitter.on(' ')
        .splitToStream(command)
        .map(word -> word.replace("@", folder + "/"))
        .toArray(String[]::new);
  }

  private Outcome train(int status, String options) {
    String shared =
        "--dataset shards,file:@m.json,test-file:@test.csv --model jvm-logistic --aggregator average --nb-workers 2 --lr 0.2 --summary-delta -1 --summary-period -1 ";
    Outcome run = Outcome.of(() -> Main.run(new StopSignal(), words(shared + options)));
    assertEquals(status, run.status(), run.err());
    return run;
  }

  /** Slow, since each of two runs first waits for the node that refuses it. */
  @Test
  @Tag("gate")
  void aLostShardShowsInTheResultAndFailsTheRunUnlessALimitAllowsIt() throws IOException {
    Files.delete(folder.resolve("d/1.csv"));
    NodeOptions local =
        new NodeOptions(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Optional.empty(),
            ImmutableList.of(),
            new TaskId("ps", 0),
            Limits.DEFAULT);
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        NodeServer one = NodeServer.start(registry, local);
        NodeServer other = NodeServer.start(registry, local)) {
      String until =
          "--server {\"ps\":[\"127.0.0.1:%s\"],\"workers\":[\"127.0.0.1:%s\",\"127.0.0.1:%s\"]} --insecure --no-wait --checkpoint-dir @run --until-step "
              .formatted(FreePorts.take(1)[0], one.port(), other.port());
      Path run = folder.resolve("run");

      String said = train(3, until + 2).out();
      assertTrue(
          said.matches(
              "(?s).* worst-worker-training-loss=0\\.\\d+ members=1 rows=30 unused-share=0.2500 degraded=unused-rows .*"),
          said);
      assertEquals(List.of(), RunOutcome.read(run).suspects());
      assertEquals(0.25, RunOutcome.read(run).unusedShare());
      assertTrue(RunOutcome.read(run).warnings().toString().contains("25.0% of the training rows"));
      // The second command finds the run complete
      for (int command = 0; command < 2; command++) {
        assertTrue(
            train(3, until + "4 --max-unused-share 0.2")
                .out()
                .contains(" unused-share=0.2500 degraded=unused-rows "));
      }
      assertEquals(Optional.of("unused-rows"), RunOutcome.read(run).degraded());
      train(0, until + "4 --max-unused-share 0.25");
    }
  }

  @Test
  @Tag("gate")
  void theModelWithTheLowestLossOnTheValidationFileIsKeptAcrossAResume() throws IOException {
    write("validation.csv", 3, 200);
    String until =
        "--experiment-args validation-file:@validation.csv --keep-best --early-stopping 60 --validation-delta 2 --evaluation-delta 2 --checkpoint-dir @run --until-step ";
    train(0, until + 41);
    train(0, until + 900);

    List<EvaluationLine> lines =
        EvaluationFile.read(folder.resolve("run/eval")).stream()
            .filter(line -> line.step() > 0 && !line.metrics().containsKey("best-step"))
            .toList();
    long best =
        Collections.min(lines, Comparator.comparing(line -> line.metrics().get("validation-loss")))
            .step();
    RunOutcome outcome = RunOutcome.read(folder.resolve("run"));
    assertEquals(OptionalLong.of(best), outcome.keptStep());
    assertEquals(best + 60, outcome.step());
    assertTrue(outcome.scores().get("loss") < Iterables.getLast(lines).metrics().get("loss"));
  }

  @Test
  void testRowsAndShardsAreRefusedForValidation() throws IOException {
    write("part-of-test.csv", 2, 50);
    String on = "--keep-best --checkpoint-dir - --experiment-args validation-file:@";

    assertTrue(train(2, on + "test.csv").err().contains("repeats test examples"));
    assertTrue(train(2, on + "part-of-test.csv").err().contains("repeats test examples"));
    assertTrue(train(2, on + "d/0.csv").err().contains("is also a shard"));
    assertTrue(
        train(2, "--keep-best --validation-data csv,file:@test.csv")
            .err()
            .contains("validation-file:FILE"));
  }
}
