package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dev.garrison.core.text.UserJson;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.results.votes.EnsembleFile;
import dev.garrison.runner.Main;
import dev.garrison.runner.training.TrainedModel;
import dev.garrison.runner.weights.StoredModel;
import dev.garrison.sites.member.HomeModels;
import dev.garrison.tools.predict.Predicting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Balancing that Garrison chose is undone wherever a model is scored or used. */
@Tag("gate")
class ProbabilitiesTest extends SiteCommands {
  private static final String TASK =
      " --model jvm-logistic --nb-workers 3 --f 1 --max-step 100 --no-progress --evaluation-delta -1 --summary-delta -1 --summary-period -1 ";
  private static final String SKEWED =
      "--dataset csv,file:@all.csv,test-file:@test.csv,label:ill --partition dirichlet,alpha:20";
  private static final String SITES =
      "--schema @schema.json --site-data csv,file:@a.csv csv,file:@b.csv csv,file:@c.csv";
  private static final String WARNING = "probabilities are balanced";
  private static final double[] USUAL = {0.7, 0.2, 0.1};
  private static final double[] UNUSUAL = {0.1, 0.85, 0.05};

  /** Short training and small samples; a balanced model is off by over 0.2. */
  private static final double TOLERANCE = 0.04;

  @BeforeEach
  void writeTables() throws IOException {
    for (String name : List.of("a", "b", "c", "all", "test")) {
      write(name, USUAL);
    }
    schema("csv,file:@all.csv,label:ill");
  }

  private void write(String name, double... shares) throws IOException {
    Random random = new Random(name.hashCode());
    StringBuilder text = new StringBuilder("x,ill\n");
    for (int k = 0; k < shares.length; k++) {
      for (int row = 0; row < 600 * shares[k]; row++) {
        text.append(k + random.nextGaussian()).append(",k").append(k).append('\n');
      }
    }
    Files.writeString(dir.resolve(name + ".csv"), text);
  }

  private void run(String options) throws InterruptedException {
    assertEquals(0, Main.run(stop, words(options)), printed::err);
  }

  private void export(String options, String name) throws InterruptedException {
    run(options + TASK + "--checkpoint-dir - --export-dir @" + name);
  }

  private double[] means(String model, String table) {
    double[] sums = new double[USUAL.length];
    try (TrainedModel loaded = TrainedModel.load(dir.resolve(model))) {
      long rows =
          loaded.predict(
              dir.resolve(table + ".csv"),
              answer -> Arrays.setAll(sums, k -> sums[k] + answer.probabilities()[k]));
      return Arrays.stream(sums).map(sum -> sum / rows).toArray();
    }
  }

  private float[] weights(String model) {
    return StoredModel.read(dir.resolve(model), 1).values();
  }

  @Test
  void theRunItsExportAndThePrintedOptionsPredictTheShares() throws Exception {
    run(SKEWED + TASK + "--checkpoint-dir @run --export-dir @export");
    export(
        SKEWED
            + printed
                .out()
                .lines()
                .filter(line -> line.startsWith("chosen:"))
                .findFirst()
                .orElseThrow()
                .replace("chosen:", ""),
        "pasted");

    assertArrayEquals(USUAL, means("run", "test"), TOLERANCE);
    assertArrayEquals(weights("run"), weights("export"));
    assertArrayEquals(weights("run"), weights("pasted"));
    assertTrue(scores("run").accuracy().orElseThrow() > USUAL[0]);
    assertFalse(printed.err().contains(WARNING), printed::err);
  }

  @Test
  void theUsersOwnBalancingTrainsAlikeAndStaysBalanced() throws Exception {
    run(SKEWED + TASK + "--checkpoint-dir @undone --class-weights balanced-training");
    run(SKEWED + TASK + "--checkpoint-dir @own --class-weights balanced");

    assertEquals(
        Iterables.getLast(metrics("undone")).checksum(),
        Iterables.getLast(metrics("own")).checksum());
    assertTrue(means("own", "test")[0] < 0.5);
    assertTrue(printed.err().contains(WARNING), printed::err);
  }

  @Test
  void neitherAResumeNorAStartFromTheModelShiftsTwice() throws Exception {
    String options =
        SKEWED
            + " --validation-share 0.2 --keep-best --validation-delta 20 --lr fixed,initial-rate:1";
    export(options, "whole");
    run(options + TASK.replace("100", "40") + "--checkpoint-dir @resumed");
    run(options + TASK.replace("100", "60") + "--checkpoint-dir @resumed");
    export(SKEWED + " --init-from @whole --lr 1e-12", "restarted");

    assertArrayEquals(weights("whole"), weights("resumed"));
    // The shift is subtracted and added in single precision
    assertArrayEquals(weights("whole"), weights("restarted"), 1e-6f);
  }

  @Test
  void aServerUsesItsOwnSharesOrElseThoseOfItsSites() throws Exception {
    export(SITES + " --test-data csv,file:@test.csv", "informed");
    assertArrayEquals(USUAL, means("informed", "test"), TOLERANCE);
    assertFalse(printed.err().contains(WARNING), printed::err);

    export(SITES, "uninformed");
    assertArrayEquals(USUAL, means("uninformed", "test"), TOLERANCE);
    assertFalse(printed.err().contains(WARNING), printed::err);
  }

  @Test
  void aFederationExportsTheModelThatItScores() throws Exception {
    String options = "--model jvm-logistic --f 1 --until-step 20";
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, TABLE)).toList();
    train(options + served() + " --export-dir @export");
    assertComplete(sites);

    assertArrayEquals(USUAL, means("export", "test"), TOLERANCE);
    assertArrayEquals(weights("export"), weights("real"));
    assertArrayEquals(weights("export"), weights("a-home/model/joint"));
    assertFalse(printed.err().contains(WARNING), printed::err);
    assertRehearsalIsTheSame(options, TABLE);

    // No site is left to tell its counts
    train(options + served() + " --export-dir @later");
    assertArrayEquals(weights("export"), weights("later"));
  }

  @Test
  void theScoredAccuracyIsThatOfTheExport() throws Exception {
    write("c", UNUSUAL);
    String sites = SITES.replace(".csv", ".csv,test-file:@test.csv");
    run(sites + TASK + "--checkpoint-dir @run --export-dir @export");

    List<String> answers = predictions("@export");
    List<String> rows = Files.readAllLines(dir.resolve("test.csv"));
    long right =
        IntStream.range(1, rows.size())
            .filter(row -> rows.get(row).endsWith("," + answers.get(row).substring(0, 2)))
            .count();
    assertEquals(right / (rows.size() - 1.0), scores("run").accuracy().orElseThrow(), 1e-6);
  }

  @Test
  void aFederationThatStartsFromAModelDoesNotShiftItTwice() throws Exception {
    export(SITES, "first");
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, TABLE)).toList();
    run(
        "--schema @schema.json --init-from @first --lr 1e-12"
            + TASK.replace("100", "1")
            + served());
    assertComplete(sites);

    // The shift is subtracted and added in single precision
    assertArrayEquals(weights("first"), weights("real"), 1e-6f);
  }

  @Test
  void aRunAndItsRehearsalNoteThatSmallSitesOutvoteALargeOne() throws Exception {
    write("c", 4, 2, 2);
    String options = "--model jvm-logistic --f 1 --until-step 2";
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, TABLE)).toList();
    train(options + served());
    assertComplete(sites);
    assertRehearsalIsTheSame(options, TABLE);

    assertEquals(
        2,
        printed.out().lines().filter(line -> line.startsWith("sizes: one site claims 80%")).count(),
        printed::out);
  }

  @Test
  void aHingeLossIsNotShifted() throws Exception {
    run(
        SKEWED
            + TASK.replace("jvm-", "")
            + "--experiment-args objective:hinge --checkpoint-dir - --export-dir @export");

    assertTrue(printed.err().contains("the probabilities stay balanced"), printed::err);
    assertTrue(ProbabilityNote.BALANCED.isIn(dir.resolve("export")));
  }

  @Test
  void eachSiteFitsItsOwnBiasAsItsRehearsalDoes() throws Exception {
    write("c", UNUSUAL);
    String options = "--model jvm-logistic --f 1 --until-step 20";
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, TABLE)).toList();
    train(options + served());
    assertComplete(sites);

    assertArrayEquals(USUAL, means("a-home/model", "a"), TOLERANCE);
    assertArrayEquals(UNUSUAL, means("c-home/model", "c"), TOLERANCE);
    assertRehearsalIsTheSame(options, TABLE);
    assertTrue(HomeModels.isJoint(Files.move(dir.resolve("a-home/model"), dir.resolve("copy"))));
  }

  @Test
  void aHomeKeepsTheJointModelAndTheClassesThatItsSiteLacks() throws Exception {
    write("c", 0.1, 0.9, 0);
    String options = "--model jvm-logistic --f 1 --until-step 100";
    int before = printed.err().length();
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, TABLE)).toList();
    train(options + served() + " --export-dir @export");
    assertComplete(sites);
    // The federation is healthy, although its sites start first and have no limits
    assertFalse(printed.err().substring(before).contains("warn: "), printed::err);
    assertTrue(printed.err().contains("this site accepts any task"), printed::err);

    List<String> joint = predictions("@export");
    List<String> own = predictions("@c-home");
    int[] found =
        IntStream.range(0, joint.size()).filter(row -> joint.get(row).startsWith("k2,")).toArray();
    assertTrue(found.length > 0);
    assertTrue(IntStream.of(found).allMatch(row -> own.get(row).startsWith("k2,")));
    assertTrue(printed.err().contains("few or no training examples of \"k2\";"), printed::err);
    assertTrue(printed.err().contains("own bias costs \""), printed::err);
    assertNotEquals(joint, own);
    assertRehearsalIsTheSame(options, TABLE);

    assertEquals(0, site("report --home @c-home --keep"), printed::err);
    assertTrue(printed.out().contains("without own bias"), printed::out);
    assertEquals(joint, predictions("@c-home --joint"));
    assertEquals(4, UserJson.read(dir.resolve("c-home/site.json")).get("format").integer());
    assertEquals(2, Predicting.run(words("@export --joint --input @test.csv")));

    // Without that folder, the home is as 0.6.0 left it
    assertTrue(
        HomeModels.isJoint(Files.move(dir.resolve("c-home/model/joint"), dir.resolve("copy"))));
    assertEquals(2, Predicting.run(words("@c-home --joint --input @test.csv")));
    assertTrue(printed.err().contains("--deliver-to"), printed::err);
  }

  private List<String> predictions(String model) throws IOException {
    assertEquals(
        0, Predicting.run(words(model + " --input @test.csv --output @answers.csv")), printed::err);
    return Files.readAllLines(dir.resolve("answers.csv"));
  }

  @Test
  void aSiteThatLimitsItsUpdatesStillFitsTheModelThatItKeeps() throws Exception {
    String options = "--model jvm-logistic --f 1 --until-step 20";
    List<Future<Integer>> sites =
        NAMES.stream().map(name -> join(name, TABLE + " --max-steps 99")).toList();
    train(options + served());
    assertComplete(sites);

    assertArrayEquals(USUAL, means("a-home/model", "a"), TOLERANCE);
    assertRehearsalIsTheSame(options, TABLE);
  }

  @Test
  void aMembersCountsReachNoOtherModelOfAnEnsemble() throws Exception {
    String options = SITES + " --test-data csv,file:@test.csv --trainer ensemble";
    run(options + TASK + "--checkpoint-dir @run --export-dir @before");
    write("c", 0.1, 0.1, 5);
    export(options, "after");
    String before = EnsembleFile.exportOf(Path.of("before"), 1).toString();

    assertArrayEquals(weights(before), weights(before.replace("before", "after")));
    assertArrayEquals(
        weights(before),
        StoredModel.readEnsemble(dir.resolve("run"), 3).get(1).orElseThrow().values());
    assertArrayEquals(USUAL, means(before, "test"), TOLERANCE);
  }
}
