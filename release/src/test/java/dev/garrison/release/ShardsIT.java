package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.deploy.HostsSuite;
import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Hosts that each hold only their own shards, and a server that holds none. They need both the
 * deployer and {@code garrison data}, which only this module is sure to find built.
 */
class ShardsIT extends HostsSuite {
  private static final List<String> NODES = List.of("beta", "gamma", "delta", "epsilon");
  private static final String TRAIN =
      "--dataset shards,file:all.json,test-file:test.csv --aggregator caf --worker-momentum 0.9 --nb-workers 4 --f 1 --nb-real-byz-workers 1 --attack label-flip --lr 0.1 --step-timeout none --checkpoint-delta 20 --evaluation-delta -1 --checkpoint-dir run --until-step ";

  private static void write(Path file, int seed) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(
        file,
        Stream.concat(
                Stream.of("x,y"),
                new Random(seed).doubles(2000).mapToObj(x -> x + (x < 0.5 ? ",a" : ",b")))
            .toList());
  }

  private void bootWithTools() throws Exception {
    run("mkdir -p garrison/lib");
    run("cp -r \"$GARRISON_HOME\"/tools/target/lib garrison/lib/tools");
    boot("alpha", NODES.toArray(String[]::new));
  }

  /** Makes a schema and a manifest of what the hosts have now, as the manual does. */
  private void listShards() throws Exception {
    run("rm -f schema.json all.json");
    run("BIN/data --write-schema schema.json --merge" + fromEachHost("label:y --write-summary"));
    for (String host : NODES) {
      run("cp schema.json " + home(host));
    }
    run(
        "BIN/data --write-manifest all.json --merge"
            + fromEachHost("schema:schema.json --write-manifest"));
    run("cp all.json test.csv " + home("alpha"));
  }

  private String fromEachHost(String arguments) throws Exception {
    StringBuilder files = new StringBuilder();
    for (String host : NODES) {
      Path file = home(host).resolve("own.json");
      Files.deleteIfExists(file);
      runOn(host, 0, "garrison data csv,file:data," + arguments + " own.json");
      files.append(' ').append(file);
    }
    return files.toString();
  }

  /**
   * The depot decides the class. One row has a depot of that day alone, which shifts the others.
   */
  private static void writeDay(Path file, int day, String rare) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(
        file,
        Stream.concat(
                Stream.of("depot,y", rare + ",a"),
                new Random(day).ints(500, 0, 4).mapToObj(k -> "d" + k + (k % 2 == 0 ? ",a" : ",b")))
            .toList());
  }

  @Test
  void aMovingWindowKeepsItsAccuracyAlthoughItsManifestHasAnotherSchema() throws Exception {
    bootWithTools();
    writeDay(folder.resolve("test.csv"), 9, "d0");
    for (int k = 0; k < NODES.size(); k++) {
      writeDay(home(NODES.get(k)).resolve("data/day.csv"), k, k == 0 ? "closed" : "d0");
    }
    listShards();
    startOn("alpha", DEPLOY).await("cluster is up");
    String until =
        "garrison train --server @cluster.json --no-wait --dataset shards,file:all.json,test-file:test.csv --nb-workers 4 --f 1 --checkpoint-dir run --until-step ";
    runOn("alpha", 0, until + 100);

    writeDay(home("beta").resolve("data/day.csv"), 4, "opened");
    listShards();
    String said = runOn("alpha", 0, until + "101 --resume-with-changes");

    assertTrue(said.contains("the model keeps its schema"), said);
    assertTrue(said.contains("result: step=101 top1-X-acc=1.0"), said);
  }

  @Test
  void aKilledRunEndsWithTheBitsOfOneProcessAndAChangedShardIsNamed() throws Exception {
    bootWithTools();
    write(folder.resolve("test.csv"), 9);
    for (int k = 0; k < NODES.size(); k++) {
      write(home(NODES.get(k)).resolve("data/part.csv"), k);
      write(folder.resolve("all/" + k + "/part.csv"), k);
    }
    listShards();

    startOn("alpha", DEPLOY).await("cluster is up");
    String server = "garrison train --server @cluster.json --no-wait ";
    Path remote = home("alpha").resolve("run");
    RunningProgram killed = startOn("alpha", server + TRAIN + 10_000_000);
    until("a checkpoint is there", () -> steps(remote.toString()).size() > 50);
    processes("dev.garrison.runner.Main").forEach(ProcessHandle::destroyForcibly);
    assertNotEquals(0, killed.status(), killed::text);
    int end = steps(remote.toString()).size() + 40;
    runOn("alpha", 0, server + TRAIN + end);
    run("env XDG_CACHE_HOME=$PWD/cache GARRISON_SHARD_DIR=all BIN/runner " + TRAIN + end);
    String last = "model.ckpt-" + end + ".data-00000-of-00001";
    assertEquals(-1, Files.mismatch(folder.resolve("run").resolve(last), remote.resolve(last)));

    write(home("gamma").resolve("data/part.csv"), 7);
    try (RunningProgram changed =
        startOn("alpha", server + TRAIN.replace("dir run", "dir other") + 5)) {
      changed.status();
      String said = changed.text();
      assertTrue(
          said.lines()
              .anyMatch(
                  line -> line.matches(".*gamma.*shard /home/tester/data/part.csv: .*changed.*")),
          said);
      assertTrue(said.contains("2000 of the 8000 training rows went unused"), said);
    }
  }
}
