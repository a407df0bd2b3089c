package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.testing.RunningProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Hosts that each hold only their own shards, and a server that holds none. */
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

  @Test
  void aKilledRunEndsWithTheBitsOfOneProcessAndAChangedShardIsNamed() throws Exception {
    assumeTrue(Files.isDirectory(root.resolve("tools/target/lib")), "needs garrison data");
    boot("alpha", NODES.toArray(String[]::new));
    write(folder.resolve("test.csv"), 9);
    run("BIN/data csv,file:test.csv,label:y --write-schema schema.json");
    for (int k = 0; k < NODES.size(); k++) {
      String host = NODES.get(k);
      write(home(host).resolve("data/part.csv"), k);
      write(folder.resolve("all/" + k + "/part.csv"), k);
      run("cp schema.json " + home(host));
      runOn(host, 0, "garrison data csv,file:data,schema:schema.json --write-manifest part.json");
      Files.copy(home(host).resolve("part.json"), folder.resolve(k + ".json"));
    }
    run("BIN/data --merge 0.json 1.json 2.json 3.json --write-manifest all.json");
    run("cp all.json test.csv " + home("alpha"));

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
