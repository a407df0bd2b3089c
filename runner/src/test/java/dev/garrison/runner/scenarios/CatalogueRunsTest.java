package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.runner.Main;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs with parts that need the server's help. */
@Tag("gate")
class CatalogueRunsTest {
  @TempDir private Path folder;

  private Outcome attempt(String name, String options) {
    return Outcome.of(() ->
        Main.run(
            new StopSignal(),
            RunFiles.words(
                "--dataset blobs,features:8 --nb-workers 7 --nb-decl-byz-workers 1 " + options,
                "--checkpoint-dir",
                folder.resolve(name).toString())));
  }

  private Path run(String name, String options) {
    Outcome outcome = attempt(name, options);
    assertEquals(0, outcome.status(), outcome.err());
    return folder.resolve(name);
  }

  private static List<String> checksums(Path run) throws IOException {
    List<String> all = new ArrayList<>();
    MetricsFile.read(run.resolve("metrics.csv"), row -> all.add(row.checksum()));
    return all;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "scc --attack rop,z:1",
        "foolsgold --attack sparse",
        "fldetector,warmup:1,window:2,pairs:2 --attack random",
        "lasa --attack lasa --codec rand-k",
        "multi-krum --pre-aggregators reputation --attack reverse",
        "median --pre-aggregators server-momentum --codec rand-k --attack little",
        "geometric-median --codec top-k --attack sign-flip"
      })
  @QuickCases({2, 3, 5, 6})
  void resumesToTheBit(String setting) throws IOException {
    String options =
        "--nb-real-byz-workers 1 --learning-rate 0.1 --aggregator " + setting + " --until-step ";
    run("halves", options + 5);
    List<String> whole = checksums(run("whole", options + 10));
    assertEquals(10, Set.copyOf(whole).size());
    assertEquals(whole, checksums(run("halves", options + 10)));
    assertEquals(
        Files.readString(folder.resolve("whole/workers.csv")),
        Files.readString(folder.resolve("halves/workers.csv")));
  }

  @Test
  void aRuleOnTheMaskGivesWhatItGivesOnUnpackedRows() throws IOException {
    String options =
        "--lr 0.001 --aggregator median --codec rand-k --attack little --nb-real-byz-workers 1 --max-step 4";
    assertEquals(
        checksums(run("short", options)),
        checksums(run("long", options + " --pre-aggregators server-momentum,beta:0")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cclip --codec rand-k",
        "median --codec top-k",
        "bulyan --codec top-k",
        "in-parts,rule:median --codec top-k",
        "trimmed-mean --codec top-k",
        "phocas --codec top-k",
        "meamed --codec top-k",
        "median-of-means --codec top-k",
        "median --codec rand-k --trainer asynchronous"
      })
  void refusesSparseRowsWhereTheyMakeNoSense(String setting) {
    Outcome outcome = attempt("run", "--max-step 1 --lr 0.001 --aggregator " + setting);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().startsWith("error: --codec"), outcome.err());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "majority-vote",
        "majority-vote,tie:random",
        "dev.garrison.runner.scenarios.OwnClampedMean",
        "rlr,theta:0",
        "rlr,theta:3 --pre-aggregators nnm"
      })
  void acceptsSparseRowsWhereZerosDoNoHarm(String rule) throws IOException {
    assertEquals(
        1,
        checksums(run("run", "--max-step 1 --codec top-k --lr 0.001 --aggregator " + rule)).size());
  }

  @Test
  void workersCsvNamesTheEvicted() throws IOException {
    Path run =
        run(
            "run",
            "--lr 0.001 --aggregator median --pre-aggregators reputation --attack reverse --nb-real-byz-workers 1 --byzantine-ids 0 --max-step 9");
    assertTrue(
        Files.readAllLines(run.resolve("workers.csv")).get(1).matches("0,9,0,0,0,3,.*,evicted,1"));
  }

  @Test
  void shorthandsAndLooseSpellingsMakeTheSameRun() throws IOException {
    String rest = "--aggregator median --max-step 1 ";
    JsonObject strict =
        RunFiles.identity(
            run(
                "strict",
                rest
                    + "--experiment-args model:(mlp,hidden:3) batch-size:5 --learning-rate-args initial-rate:0.1"));
    assertEquals(
        strict,
        RunFiles.identity(
            run("short", rest + "--model mlp,hidden:3 --batch-size 5 --learning-rate 0.1")));
    assertEquals(
        strict,
        RunFiles.identity(
            run(
                "loose",
                rest
                    + "--experiment-args model=mlp hidden=3 batch_size:5 --learning-rate-args initial_rate=0.1")));
    assertEquals(strict, RunFiles.identity(run("again", "--from " + folder.resolve("short"))));
  }

  @Test
  void aRunFromBeforeChecksumsKeepsItsRows() throws IOException {
    Path file = run("run", "--lr 0.001 --aggregator median --max-step 2").resolve("metrics.csv");
    Files.writeString(file, Files.readString(file).replaceAll(",\\w+\n", "\n"));
    // Such a run has no digests either
    Files.delete(file.resolveSibling("digests.json"));
    assertEquals(
        List.of(0, 0, 16),
        checksums(run("run", "--lr 0.001 --aggregator median --max-step 1")).stream()
            .map(String::length)
            .toList());
  }

  @Test
  void aRunKilledAfterItsLastCheckpointCompletesItsFiles() throws IOException {
    Path run = run("run", "--lr 0.001 --aggregator median --until-step 3");
    Files.delete(run.resolve("report.html"));
    Files.writeString(run.resolve("eval"), "");
    Files.writeString(
        run.resolve("run.json"),
        Files.readString(run.resolve("run.json")).replace("ended", "nothing"));
    run("run", "--lr 0.001 --aggregator median --until-step 3");
    assertEquals(3, checksums(run).size());
    assertEquals(3, EvaluationFile.read(run.resolve("eval")).get(0).step());
    assertTrue(Files.readString(run.resolve("report.html")).contains("--max-step 3"));
  }

  @Test
  void aReputationThatOnlyReportsChangesNothing() throws IOException {
    String options =
        "--lr 0.001 --aggregator median --attack optimal-little --nb-real-byz-workers 1 --max-step 9";
    assertEquals(
        checksums(run("plain", options)),
        checksums(run("reported", options + " --pre-aggregators reputation,act:false")));
  }

  @Test
  void theCommandLineOverridesTheShorthandsOfAFile() {
    assertEquals(
        "mnist,batch-size:9,model:cnn",
        RunConfig.experiment(
                ConfigFile.complete(
                    Request.arguments(
                        "--from",
                        "{model: cnn, 'batch-size': 3}",
                        "--dataset",
                        "mnist,batch-size:9")))
            .toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "robust-learning-rate,base:median,theta:3",
        "rlr,theta:3",
        "majority-vote,tie:positive",
        "in-parts,rule:(rlr,theta:2)",
        "dev.garrison.runner.scenarios.OwnCoordinateRule",
        "in-parts,rule:dev.garrison.runner.scenarios.OwnCoordinateRule"
      })
  void warnsOfSparseRowsThatAReleaseAccepted(String rule) throws IOException {
    Outcome outcome = attempt("run", "--max-step 1 --codec top-k --aggregator " + rule);
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(
        Files.readString(folder.resolve("run/report.html")).contains("would see mostly zeros"));
  }
}
