package dev.garrison.spark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;
import dev.garrison.deploy.EngineSuite;
import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.QuickCases;
import dev.garrison.testing.RunningProgram;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real standalone Spark with a master and a worker, with authentication and encryption. */
class SparkIT extends EngineSuite {
  private String java;
  private String master;
  private int page;

  private void startSpark(String version) throws Exception {
    Path home = Engines.installed("spark-" + version);
    variables.putAll(
        Map.of(
            "SPARK_HOME",
            home.toString(),
            "SPARK_SCALA_VERSION",
            "2.13",
            "SPARK_LOCAL_IP",
            "127.0.0.1",
            "SPARK_LOCAL_DIRS",
            folder + "/local"));
    int[] ports = FreePorts.take(2);
    master = "spark://127.0.0.1:" + ports[0];
    page = ports[1];
    Files.writeString(
        folder.resolve("spark.conf"),
        """
        spark.authenticate true
        spark.authenticate.secret %s
        spark.network.crypto.enabled true
        spark.master.rest.enabled false
        spark.network.timeout 600s
            spark.executor.cores 1
        spark.executor.extraJavaOptions -XX:TieredStopAtLevel=1
        spark.ui.port %d
        """
            .formatted(UUID.randomUUID(), page));
    java =
        "$JAVA_HOME/bin/java -XX:TieredStopAtLevel=1 -Djava.io.tmpdir=$PWD"
            + Stream.of(
                    "sun.nio.ch", "java.nio", "java.lang.invoke", "java.util", "sun.util.calendar")
                .map(name -> " --add-opens=java.base/" + name + "=ALL-UNNAMED")
                .collect(Collectors.joining())
            + " -cp \"$SPARK_HOME/jars/*\" org.apache.spark.deploy.";
    String daemon = " --properties-file spark.conf --host 127.0.0.1 --webui-port 0 ";
    RunningProgram first = start(java + "master.Master" + daemon + "--port " + ports[0]);
    run("BIN/deploy --export archive --to garrison.tar.gz");
    first.await("ALIVE");
    start(java + "worker.Worker" + daemon + "--cores 3 --memory 4g --work-dir $PWD/work " + master)
        .await("Successfully registered");
  }

  private String submit(int nodes, String options, String words) {
    return java
        + "SparkSubmit --properties-file spark.conf --master %s --archives garrison.tar.gz#garrison --total-executor-cores %d --conf spark.garrison.nodes=%d %s $GARRISON_HOME/spark/target/garrison-spark.jar %s"
            .formatted(master, nodes, nodes, options, words);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.2", "4.3"})
  @QuickCases(2)
  void givesTheSameBitsButNotWithoutEncryption(String version) throws Exception {
    startSpark(version);
    RunningProgram open = start(submit(2, "--conf spark.network.crypto.enabled=false", THIRTY));
    assertEquals(2, open.status(), open::text);
    assertEquals(1, open.count("error: anybody could ask"), open::text);
    assertSameBits(submit(Tier.choose(1, 2), "", THIRTY));
  }

  @Test
  @Tag("long")
  void theNodeOfAKilledExecutorComesBackAndSigtermSaves() throws Throwable {
    startSpark("4.3");
    RunningProgram job = start(submit(3, "", ENDLESS));
    job.await(": ready");
    awaitLossAndReturn(
        "run", () -> processes("CoarseGrainedExecutorBackend").get(0).destroyForcibly());
    assertNoSecretShows(job.text(), page("environment"), page("jobs"), page("stages"));
    job.terminate();
    assertEquals(143, job.status(), job::text);
    assertEndedInOrder("run");
  }

  @Test
  @Tag("long")
  void aSweepTriesAKilledRunAgain() throws Exception {
    startSpark("4.2");
    RunningProgram job =
        start(
            sweep(3)
                + "--on spark --submit '%sSparkSubmit --properties-file spark.conf --master %s --total-executor-cores 1'"
                    .formatted(java, master));
    sweepWorker().destroyForcibly();
    job.await("the run ended with status 137");
    job.await("2 of 2 runs are done");
    assertEquals(0, job.status(), job::text);
    assertNothingIsLeft();
  }

  private String onTable(String sql, String table, String words) throws IOException {
    Files.writeString(folder.resolve("script.sql"), sql);
    return submit(
        2,
        "--conf \"spark.garrison.sql=$(cat script.sql)\" --conf spark.garrison.label=y --conf spark.garrison.table="
            + table,
        "--aggregator median --nb-workers 4 --f 1 --lr 0.5 --evaluation-delta -1 --checkpoint-dir run "
            + words);
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.2", "4.3"})
  @Tag("long")
  void aParquetFolderOutlastsAnExecutorAndAViewOfTheSameRowsResumesIt(String version)
      throws Exception {
    startSpark(version);
    String rows =
        "SELECT sin(id) AS x, md5(string(id)) AS note, date_add(DATE'2024-01-01', int(id % 50)) AS day, if(sin(id) > 0, 'up', 'down') AS y, concat('t,', id % 3) AS town FROM range(3000)";
    Path table = folder.resolve("table");
    RunningProgram job =
        start(
            onTable(
                "CREATE TABLE t USING parquet PARTITIONED BY (town) LOCATION '"
                    + table
                    + "' AS "
                    + rows,
                table.toString(),
                "--max-step 10000000"));
    job.await("column note looks like an identifier");
    job.await(": ready");
    job.await(": ready");
    awaitStep("run", true);
    processes("CoarseGrainedExecutorBackend").get(0).destroyForcibly();
    // A node is ready only with shards that have the manifest's hashes
    job.await(": back");
    int before = steps("run").size();
    until("training goes on", () -> steps("run").size() > before + 20);
    awaitStep("run", true);
    job.terminate();
    assertEquals(143, job.status(), job::text);
    assertEndedInOrder("run");

    long last = steps("run").stream().filter(step -> !step.skipped()).count() + 5;
    RunningProgram view =
        start(
            onTable(
                "CREATE TEMPORARY VIEW v AS " + rows + " ORDER BY x", "v", "--until-step " + last));
    view.await("result: ");
    assertEquals(0, view.status(), view::text);
    String said = view.text();
    assertTrue(said.matches("(?s).*result: step=" + last + " top1-X-acc=(0\\.9|1).*"), said);
    assertTrue(
        run("BIN/garrison predict run --input table --output out.csv")
            .contains("wrote 3000 predictions"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.2", "4.3"})
  @Tag("long")
  void aFileInAnotherUnitIsNamedAndDroppedOnRequest(String version) throws Exception {
    startSpark(version);
    String sql =
        "CREATE TABLE t USING parquet LOCATION '%s' AS SELECT (2 + sin(id)) * if(id < 500, 1000, 1) AS x, md5(string(id)) AS note, if(sin(id) > 0, 'up', 'down') AS y FROM range(0, 3500, 1, 7)"
            .formatted(folder.resolve("table"));

    String said =
        run(
            onTable(sql, "t", "--max-step 50")
                .replace("--aggregator median ", "")
                .replace("--lr 0.5 ", "")
                .replace("--archives", "--conf spark.garrison.badFiles=drop --archives"));

    assertTrue(said.matches("(?s).*/part-00000[^ ]*: column x is far off the scale.*"), said);
    assertTrue(said.matches("(?s).*chosen: --pre-aggregators clipping\\S+ winsorize.*"), said);
    assertTrue(said.contains("of the table's 3000 rows"), said);
    assertTrue(said.matches("(?s).*result: step=50 top1-X-acc=(0\\.9|1).*"), said);
  }

  @Test
  @Tag("long")
  void noOutputReplacesAFileOfTheTable() throws Exception {
    startSpark("4.3");
    String rows =
        IntStream.range(0, 200)
            .mapToObj(k -> Math.sin(k) + "," + k % 2)
            .collect(Collectors.joining("\n", "x,y\n", "\n"));
    Path file = Files.writeString(folder.resolve("rows.csv"), rows);
    String sql =
        "CREATE TEMPORARY VIEW v (x double, y int) USING csv OPTIONS (header true, path '%s')"
            .formatted(file);

    RunningProgram job = start(onTable(sql, "v", "--max-step 5 --predictions rows.csv"));

    job.await("this command reads that file");
    assertEquals(2, job.status(), job::text);
    assertEquals(rows, Files.readString(file));
  }

  private String page(String name) throws IOException {
    return Resources.toString(
        URI.create("http://127.0.0.1:%d/%s/".formatted(page, name)).toURL(), UTF_8);
  }
}
