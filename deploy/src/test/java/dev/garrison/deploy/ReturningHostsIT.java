package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.process.PartitionLimit;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Compares runs whose node is killed or cut off with the same runs in one process. */
class ReturningHostsIT extends HostsSuite {
  private static final String HOME = "hosts/alpha/home/tester/";
  private static final int STEPS = 600;

  /** The rule needs both nodes, so the server waits and no proposal is lost. */
  private static final String TRAIN =
      "garrison train --dataset blobs --nb-workers 9 --f 3 --step-timeout none --until-step "
          + STEPS;

  private RunningProgram deployer;

  @BeforeEach
  void deployNodes() throws Exception {
    boot("alpha", "beta", "gamma");
    deployer = startOn("alpha", DEPLOY);
    deployer.await("cluster is up");
  }

  private ProcessHandle node() {
    return Iterables.getOnlyElement(
        processes("NodeMain").stream()
            .filter(process -> proc(process, "comm").startsWith("java"))
            .filter(process -> proc(process, "mountinfo").contains("/hosts/beta/home "))
            .toList());
  }

  private void partition(Duration length) throws Exception {
    hosts("cut beta");
    // The length of the fault is what is tested
    Thread.sleep(length.toMillis());
    hosts("heal");
  }

  /** Waits until TCP has nothing to retransmit, since a new partition would extend the old one. */
  private void awaitRecovery(String host) {
    until(
        "TCP has recovered on " + host,
        () -> {
          String sockets = assertDoesNotThrow(() -> runOn(host, 0, "ss -Htno state established"));
          return !sockets.contains("timer:(on,");
        });
  }

  /** Trains through a fault; returns the first step that differs from one process, or 0. */
  private int firstDifference(String name, String options, Executable fault) throws Throwable {
    String command = TRAIN + options + " --server @cluster.json --no-wait --checkpoint-dir " + name;
    try (RunningProgram run = startOn("alpha", command)) {
      until("training has begun", () -> steps(HOME + name).size() > 1);
      fault.execute();
      assertEquals(0, run.status(), run::text);
      assertTrue(run.text().contains("beta:7001: back"), run::text);
    }
    List<StepMetrics> alone = steps(HOME + "alone");
    List<StepMetrics> disturbed = steps(HOME + name);
    assertTrue(disturbed.stream().allMatch(step -> step.missing().isEmpty()));
    return IntStream.rangeClosed(1, STEPS)
        .filter(step -> !alone.get(step - 1).checksum().equals(disturbed.get(step - 1).checksum()))
        .findFirst()
        .orElse(0);
  }

  private void assertExact(String name, Executable fault) throws Throwable {
    assertEquals(0, firstDifference(name, "", fault));
    assertFalse(
        Files.readString(folder.resolve(HOME + name + "/outcome.json")).contains("reset at"));
  }

  private void assertRecorded(String name, Executable fault) throws Throwable {
    int step = firstDifference(name, " --codec top-k", fault);
    String outcome = Files.readString(folder.resolve(HOME + name + "/outcome.json"));
    System.out.println(name + ": differs from step " + step);
    // The state may have been collected just before the fault
    if (step > 0) {
      // A worker that answered just before the fault is reset one step later than the others
      List<Integer> first = resetWorkers(outcome, step);
      List<Integer> all = new ArrayList<>(first);
      all.addAll(resetWorkers(outcome, step + 1));
      assertFalse(first.isEmpty(), outcome);
      assertEquals(List.of(0, 2, 4, 6, 8), all.stream().sorted().toList(), outcome);
    }
  }

  private static List<Integer> resetWorkers(String outcome, int step) {
    return Pattern.compile("reset at step " + step + ": [^\"]* of workers? ([\\d, ]+), so ")
        .matcher(outcome)
        .results()
        .flatMap(warning -> Splitter.on(", ").splitToStream(warning.group(1)))
        .map(Integer::valueOf)
        .toList();
  }

  @Test
  void theDefaultDefenceKeepsItsBitsAndANodeOutlastsAPartitionOfAMinute() throws Throwable {
    runOn("alpha", 0, TRAIN + " --checkpoint-dir alone");
    assertExact("killed", () -> node().destroyForcibly());
    ProcessHandle node = node();
    assertExact("cut", () -> partition(Duration.ofSeconds(45)));
    awaitRecovery("alpha");
    awaitRecovery("beta");
    partition(Duration.ofSeconds(60));
    // A node may end long after the partition, while TCP waits to retransmit
    Thread.sleep(PartitionLimit.SILENCE.minusSeconds(40).toMillis());
    assertTrue(node.isAlive(), deployer::text);
    assertEquals(1, deployer.count("starting it again"), deployer::text);
  }

  @Test
  void topKKeepsItsBitsOrRecordsTheReset() throws Throwable {
    runOn("alpha", 0, TRAIN + " --codec top-k --checkpoint-dir alone");
    assertRecorded("killed", () -> node().destroyForcibly());
    assertRecorded("cut", () -> partition(Duration.ofSeconds(45)));
  }
}
