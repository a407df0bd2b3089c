package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import dev.garrison.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several workers compute the same batch, and a vote finds out what was tampered with. */
@Tag("gate")
class RedundancyTest {
  @TempDir private Path folder;

  private Outcome run(String dir, String more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                ("--nb-workers 15 --experiment "
                        + Tier.choose("blobs,features:8", "digits,model:mlp")
                        + " --learning-rate-args initial-rate:0.1 --max-step 12 --seed 4"
                        + " --no-progress --evaluation-delta -1 --checkpoint-dir "
                        + folder.resolve(dir))
                    .split(" ")));
    words.addAll(List.of(more.split(" ")));
    if (more.contains("--until-step")) {
      words.subList(words.indexOf("--max-step"), words.indexOf("--max-step") + 2).clear();
    }
    return Runs.run(words);
  }

  private Map<String, float[]> vectors(String dir) throws IOException {
    return RunFiles.vectors(folder.resolve(dir));
  }

  /** DRACO's other code gives the mean of all batches, but for rounding. */
  @ParameterizedTest
  @ValueSource(strings = {"reverse", "constant", "nan"})
  @QuickCases(1)
  void codedRowsGiveTheMeanWhateverTwoLiarsSend(String attack) throws IOException {
    Outcome mean = run("mean", "--aggregator average");
    assertEquals(0, mean.status(), mean.err());
    Outcome coded =
        run(
            "coded",
            "--assignment cyclic,s:2 --aggregator decode --nb-decl-byz-workers 2"
                + " --nb-real-byz-workers 2 --attack "
                + attack);
    assertEquals(0, coded.status(), coded.err());
    assertArrayEquals(vectors("mean").get("parameters"), vectors("coded").get("parameters"), 1e-4f);
  }

  /** DRACO's claim: one liar in each group of three changes no bit of the result. */
  @ParameterizedTest
  @ValueSource(strings = {"reverse", "constant", "little", "nan", "random"})
  @QuickCases(1)
  void anAttackOnAMinorityOfEachGroupChangesNothing(String attack) throws IOException {
    String draco = "--assignment groups,size:3 --pre-aggregators vote --aggregator average";
    Outcome clean = run("clean", draco);
    assertEquals(0, clean.status(), clean.err());
    Outcome attacked =
        run(
            "attacked",
            draco + " --nb-real-byz-workers 5 --byzantine-ids 0,4,8,9,14 --attack " + attack);
    assertEquals(0, attacked.status(), attacked.err());
    assertArrayEquals(vectors("clean").get("parameters"), vectors("attacked").get("parameters"));
  }

  @Test
  void everyWorkerMayComputeSeveralBatches() throws IOException {
    String spread =
        "--assignment mols --pre-aggregators vote --aggregator multi-krum --nb-decl-byz-workers 3";
    Outcome clean = run("clean", spread);
    assertEquals(0, clean.status(), clean.err());
    // 1 worker owns no batch of 25
    Outcome attacked = run("attacked", spread + " --nb-real-byz-workers 1 --attack constant");
    assertEquals(0, attacked.status(), attacked.err());
    assertArrayEquals(vectors("clean").get("parameters"), vectors("attacked").get("parameters"));
  }

  /** Everybody computes, and whoever is drawn lies. */
  @Test
  void liarsMayBeOthersAtEveryStep() throws IOException {
    String draco = "--assignment groups,size:3 --pre-aggregators vote --aggregator average";
    assertEquals(0, run("clean", draco).status());
    String anew = " --attack constant --byzantine-placement anew --nb-real-byz-workers ";
    Outcome one = run("one", draco + anew + 1);
    assertEquals(0, one.status(), one.err());
    assertArrayEquals(vectors("clean").get("parameters"), vectors("one").get("parameters"));
    // Twelve draws of nine in fifteen are bound to win some group
    Outcome most = run("most", draco + anew + 9);
    assertTrue(most.status() == 3 || most.result("loss") > 2 * one.result("loss"), most.out());
  }

  /** A broken machine changes nothing, and is left out from its second proven fault on. */
  @Test
  void anAuditMendsWhatAMachineMiscomputes() throws IOException {
    String clean = "--aggregator average --nb-decl-byz-workers 1 --audit 1 --exclude-after 2";
    assertEquals(0, run("clean", clean.replace(" --exclude-after 2", "")).status());
    String broken =
        clean
            + " --nb-local-byz-workers 1 --local-attack bit-flip,probability:0.5,where:weight"
            + " --local-attack-ids 3";
    Outcome kept = run("kept", broken.replace(" --exclude-after 2", ""));
    assertEquals(0, kept.status(), kept.err());
    assertArrayEquals(vectors("clean").get("parameters"), vectors("kept").get("parameters"));

    Outcome whole = run("whole", broken);
    assertTrue(
        whole.err().contains("worker 3 (this process) is left out of the run after step"),
        whole.err());
    List<String> faults = Files.readAllLines(folder.resolve("whole").resolve("disagreements.csv"));
    assertEquals("step,worker,batch,verdict,coordinates,largest_difference", faults.get(0));
    // Both of its computations of a step may be wrong
    assertTrue(faults.size() >= 3 && faults.size() <= 5, faults.toString());
    assertTrue(faults.get(2).matches("[0-9]+,3,[0-9]+,proven,.*"), faults.get(2));

    run("resumed", broken + " --until-step 7");
    Outcome resumed = run("resumed", broken + " --until-step 12");
    assertEquals(0, resumed.status(), resumed.err());
    assertTrue(resumed.err().contains("worker 3 (this process) is left out"), resumed.err());
    assertArrayEquals(vectors("whole").get("parameters"), vectors("resumed").get("parameters"));
    assertEquals(
        faults, Files.readAllLines(folder.resolve("resumed").resolve("disagreements.csv")));
  }

  @Test
  void mistakesAreNamed() {
    assertError("--assignment groups,size:4 --aggregator average", "size: expected an odd number");
    assertError(
        "--assignment groups --pre-aggregators vote --aggregator average --audit 0.1",
        "--audit: --assignment has every batch computed several times already");
    assertError(
        "--aggregator average --audit 1 --nb-decl-byz-workers 8",
        "--audit: with --nb-decl-byz-workers 8 it takes 17 workers at a step to tell who is wrong, got"
            + " 15");
    assertError(
        "--aggregator average --audit 1 --exclude-after 1 --participation 0.6",
        "--exclude-after: does not go with --participation");
    assertError(
        "--assignment groups --pre-aggregators bucketing,buckets:5 vote --aggregator average",
        "--pre-aggregators: vote compares what workers sent, so it must come first, before bucketing");
    assertError(
        "--assignment cyclic --pre-aggregators bucketing,buckets:5 --aggregator decode",
        "--pre-aggregators: --aggregator decode needs the rows as workers sent them");
    assertError(
        "--assignment groups --pre-aggregators vote --nb-decl-byz-workers 5 --aggregator bulyan",
        "got n=5, f=2; that is left of 15 workers with f=5");
    assertError("--aggregator average --audit 2", "--audit: expected the share of steps to audit");
    assertError(
        "--assignment cyclic --aggregator decode --codec bfloat16",
        "--codec: bfloat16 would spoil the coded rows of --assignment cyclic; leave it out");
    assertError(
        "--assignment groups,size:7 --aggregator average",
        "--assignment: groups: needs a multiple of 7 workers, got 15; 14 or 21 would do");
    assertError(
        "--assignment groups --pre-aggregators vote --aggregator average --attack noise --nb-real-byz-workers 1"
            + " --byzantine-placement anew",
        "--byzantine-placement: anew goes with attacks that forge rows; noise is in fixed workers");
    assertError(
        "--pre-aggregators vote --aggregator average",
        "vote: every batch is computed once; give --assignment");
    assertError(
        "--assignment groups --pre-aggregators vote --aggregator average --worker-momentum 0.5",
        "--assignment: the workers' momentum");
    assertError(
        "--assignment groups --pre-aggregators vote --aggregator average --participation 3",
        "--participation: a batch needs all of its workers");
  }

  private void assertError(String options, String expected) {
    Outcome outcome = run("refused", options);
    assertEquals(2, outcome.status(), outcome.err());
    assertTrue(outcome.err().contains(expected), outcome.err());
  }

  /** 5 of 15 in the worst places own two of five groups, so averaging them is lost. */
  @Test
  void theWorstPlaceIsWorseThanChance() {
    String average =
        "--assignment groups --pre-aggregators vote --aggregator average --nb-real-byz-workers 4 --attack constant,value:-100";
    Outcome apart = run("apart", average + " --byzantine-ids 0,3,6,9");
    assertEquals(0, apart.status(), apart.err());
    Outcome worst = run("worst", average + " --byzantine-placement worst");
    assertTrue(
        worst.status() == 3 || worst.result("loss") > 2 * apart.result("loss"),
        worst.out() + worst.err());
  }
}
