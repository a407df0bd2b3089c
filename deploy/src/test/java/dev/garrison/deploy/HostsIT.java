package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Deployments over SSH to hosts that share no files, across a network that fails. */
class HostsIT extends HostsSuite {
  private static final String ON_CLUSTER = " --server @../cluster.json --no-wait";
  private static final String RUN = "hosts/alpha/home/tester/run";

  private static void assertSays(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private void writeTable() throws IOException {
    Random random = new Random(1);
    StringBuilder table = new StringBuilder("months,plan,Churn\n");
    for (int row = 0; row < 500; row++) {
      int months = random.nextInt(60);
      table.append(
          "%d,%s,%s\n"
              .formatted(
                  months,
                  random.nextBoolean() ? "basic" : "plus",
                  months + 15 * random.nextGaussian() < 30 ? "yes" : "no"));
    }
    Files.writeString(
        Files.createDirectory(home("alpha").resolve("w")).resolve("churn.csv"), table);
  }

  private String lastChecksum(String run) throws IOException {
    List<String> lines = Files.readAllLines(home("alpha").resolve(run).resolve("metrics.csv"));
    Splitter cells = Splitter.on(',');
    return cells
        .splitToList(Iterables.getLast(lines))
        .get(cells.splitToList(lines.get(0)).indexOf("checksum"));
  }

  @Test
  void aTableThatOnlyTheServerHasTravelsOnceUnlessThatIsForbidden() throws Exception {
    boot("alpha", "beta", "gamma");
    writeTable();
    Files.writeString(home("beta").resolve(".bashrc"), "printf 'Loading modules... '\n");
    startOn("alpha", DEPLOY).await("cluster is up: 2 nodes; train on it with garrison train");
    String train =
        "cd w; garrison train churn.csv --label Churn --max-step 20 --step-timeout none --checkpoint-dir ";
    assertSays(
        "copy it to /home/tester/churn.csv or /home/tester/w/churn.csv",
        runOn("alpha", 2, train + "- --no-send-data" + ON_CLUSTER));
    assertFalse(Files.exists(home("beta").resolve(".cache/garrison/received")));

    assertSays(
        "data sent: churn.csv, to 2 nodes", runOn("alpha", 0, train + "../run" + ON_CLUSTER));
    runOn("alpha", 0, train + "../alone");
    assertEquals(lastChecksum("alone"), lastChecksum("run"));

    // One node has its copy, and the other has no room for it
    hosts("root gamma mount -t tmpfs -o size=4k full /home/tester/.cache/garrison/received");
    String partial =
        runOn(
            "alpha",
            0,
            "cd w; garrison train --dataset csv,file:churn.csv,label:Churn --aggregator average --nb-workers 2 --max-step 3 --checkpoint-dir -"
                + ON_CLUSTER);
    assertFalse(partial.contains("data sent"), partial);
    assertSays("gamma:7001: refuses: churn.csv: cannot be stored", partial);
    assertSays("unused rows: 199 of the 398 training rows went unused, because worker 1", partial);
  }

  @Test
  void aRunOutlivesAPartitionAndARebootAndSaysWhenItIsKilled() throws Throwable {
    boot("alpha", "beta", "gamma");
    writeTable();
    // The slow workers keep the run from using all processors while it waits for a host
    RunningProgram deployer =
        startOn(
            "alpha",
            DEPLOY
                + "--runner '--dataset csv,file:w/churn.csv,label:Churn --aggregator median --nb-workers 4 --nb-real-byz-workers 2 --attack slow,delay:0.2 --max-step 1000000 --checkpoint-dir run'");
    deployer.await("the run's folder is");
    awaitStep(RUN, true);

    hosts("cut beta");
    deployer.await("beta:7001: lost");
    awaitStep(RUN, false);
    hosts("heal");
    deployer.await("beta:7001: back");
    awaitStep(RUN, true);

    hosts("halt gamma");
    awaitStep(RUN, false);
    hosts("boot gamma");
    deployer.await("gamma:7001: back");
    awaitStep(RUN, true);
    assertTrue(steps(RUN).stream().noneMatch(StepMetrics::skipped));

    Iterables.getOnlyElement(processes("dev.garrison.runner.Main")).destroyForcibly();
    assertEquals(137, deployer.status(), deployer::text);
    assertSays("killed by signal 9", deployer.text());
    assertEquals(2, deployer.count("received w/churn.csv"), deployer::text);
    assertNothingIsLeft();
  }

  @Test
  void aFirewallMustAdmitDatagramsToTheServersPortAndNoOther() throws Exception {
    boot("alpha", "beta");
    startOn("alpha", DEPLOY).await("cluster is up");
    String train =
        "garrison train --server @cluster.json --no-wait --dataset blobs --aggregator caf --nb-workers 3 --f 1 --udp 3 --max-step 3 --checkpoint-dir -";
    hosts("cut alpha 'udp dport != 7000'");
    assertSays("useless to caf; give --udp-fill zero", runOn("alpha", 0, train));
    hosts("cut alpha 'udp dport 7000'");
    assertSays("open the server's UDP port", runOn("alpha", 3, train));
  }

  @Test
  void theDoctorNeedsNoTrafficBetweenNodesAndAgreesWithTheRunOnAFullDisk() throws Exception {
    boot("alpha", "beta", "gamma");
    hosts("cut beta 'ip daddr 10.213.0.3'");
    runOn("alpha", 0, DEPLOY + "--doctor --java /srv/jdk");
    runOn("beta", 0, "mkdir -p .javacpp");
    hosts("root beta mount -t tmpfs -o size=10m full /home/tester/.javacpp");
    String problems =
        runOn("alpha", 1, "garrison deploy --cluster @cluster.json --doctor --graph ring");
    assertSays("does not reach gamma:7001", problems);
    assertSays(
        "/home/tester/.javacpp/cache needs 700 MB for TensorFlow and has 10 MB free", problems);
    String run =
        runOn(
            "alpha",
            2,
            DEPLOY
                + "--runner '--dataset blobs --aggregator average --nb-workers 1 --checkpoint-dir -'");
    assertSays("warn: the disk of /home/tester/.javacpp/cache", run);
    assertSays(
        "refuses: cannot take part: TensorFlow cannot be unpacked to /home/tester/.javacpp/cache",
        run);
    assertSays("gamma:7001: stays idle", run);
  }

  @Test
  void peersTrainAcrossHostsAsTheManualShows() throws Exception {
    boot("alpha", "beta", "gamma");
    List<String> commands =
        Files.readAllLines(root.resolve("docs/peer-to-peer.md")).stream()
            .filter(line -> line.startsWith("$ ") && line.contains("peers.json"))
            .map(line -> line.substring(2))
            .toList();

    String said = runOn("alpha", 0, String.join(" && ", commands));

    assertEquals(3, said.lines().filter(line -> line.contains("result: step=300 ")).count(), said);
    assertFalse(said.contains("degraded"), said);
  }
}
