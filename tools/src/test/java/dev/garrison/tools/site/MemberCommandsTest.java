package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.tools.predict.Predicting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a member does, with a real server. */
class MemberCommandsTest extends SiteCommands {
  private static final String RUN = "--aggregator average --until-step 10 ";

  private void federate(String options, String data) throws Exception {
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, data)).toList();
    train(RUN + options + served());
    assertComplete(sites);
  }

  private String output(String command) throws InterruptedException {
    printed.reset();
    assertEquals(0, site(command), printed::err);
    return printed.out().replaceAll(" +", " ");
  }

  private String predictions(String model, String table) {
    printed.reset();
    assertEquals(0, Predicting.run(words(model + " --input " + table)), printed::err);
    return printed.out();
  }

  private static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @Test
  @Tag("gate")
  void aMemberPredictsComparesAndKeepsAModelWithoutSendingAnything() throws Exception {
    Files.writeString(
        dir.resolve("tests.csv"),
        "x,town,ill\n-40,north,no\n-30,south,no\n40,north,yes\n40,north,no\n");
    federate("--model jvm-logistic", TABLE + ",test-file:@tests.csv");
    assertHas("final model: accuracy 0.7500", printed.out());
    String joint = predictions("@real", "@b.csv");
    assertEquals(joint, predictions("@a-home", "@b.csv"));
    String log = output("log --home @a-home");
    assertHas(" update 10 360 ", log);

    String report = output("report --home @a-home");
    assertHas("\njoint 75.0% 30.1% to 95.4% 83.3% 10 steps of the federation", report);
    assertHas("\ntrained alone 75.0% ", report);
    assertHas(" 50.0% always ", report);
    assertEquals(joint, predictions("@a-home", "@b.csv"));
    output("report --home @a-home --keep");
    assertNotEquals(joint, predictions("@a-home", "@b.csv"));
    assertEquals(joint, predictions("@a-home/model", "@b.csv"));
    assertEquals(log, output("log --home @a-home"));

    assertHas("diverged", output("report --home @a-home --lr 1e300"));
    assertFalse(
        output("report --home @a-home --data csv,file:@b.csv,test-file:@b.csv").contains("alone"));
  }

  /** The fixture is site a's home from the test above, with a limit and without its key. */
  @Test
  void aHomeOfTheFirstFormatOpens() throws Exception {
    Path stored = Path.of("src/test/resources/home");
    PrivateFolder home = new PrivateFolder(dir.resolve("a-home"));
    home.create();
    for (Path file : Iterables.skip(MoreFiles.fileTraverser().breadthFirst(stored), 1)) {
      Path copy = Files.copy(file, home.path().resolve(stored.relativize(file)));
      Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwx------"));
    }
    assertHas(" update 10 360 ", output("log --home @a-home"));
    assertHas(
        "\njoint 75.0% ",
        output("report --home @a-home --data csv,file:@a-home/a.csv,test-file:@a-home/tests.csv"));
    assertFalse(printed.err().contains("have changed"), printed::err);
    stop.ask();
    assertEquals(130, site(joining("a", TABLE)));
    assertHas("limits: --min-batch 16", printed.out());
  }

  @Test
  @Tag("gate")
  void aRegressionIsReportedInTheLabelsUnit() throws Exception {
    schema("csv,file:@a.csv,label:x,task:regression");
    federate("--model linear-regression", TABLE);
    Files.writeString(dir.resolve("few.csv"), "x,town,ill\n10,north,yes\n-10,south,no\n");
    Files.writeString(dir.resolve("tests.csv"), "x,town,ill\n10,north,yes\n-70,south,no\n");
    assertHas(
        "constant answer 50.0 10.0 to 70.0 always the mean",
        output("report --home @a-home --data csv,file:@few.csv,test-file:@tests.csv"));
  }

  @Test
  @Tag("gate")
  void stayingSitesServeTwoPrivateRunsFromOneBudgetAndEndWithSuccess() throws Exception {
    String data = TABLE + " --stay --privacy-budget epsilon:3,delta:1e-5";
    List<Future<Integer>> sites = NAMES.stream().map(name -> join(name, data)).toList();
    for (String run : List.of("1", "2")) {
      train(
          RUN
              + "--model jvm-logistic --privacy rate:0.2,noise:3,clip:1 --worker-momentum 0.5"
              + served()
              + run);
    }
    stop.ask();
    assertComplete(sites);
    assertEquals(20, PrivacyLedger.read(dir.resolve("a-home")).gradients());
    assertHas("split:hash", output("log --home @a-home"));
    assertEquals(predictions("@real2", "@b.csv"), predictions("@a-home", "@b.csv"));
  }

  @Test
  void mistakesAreRefusedInOneLine() throws Exception {
    for (String line :
        """
        JOIN --min-batch -1|--min-batch
        JOIN --budget-per-run 25%|a whole percentage from 0 to 100
        JOIN --class-weights no:0.5|needs a privacy budget
        JOIN --class-weights yes:10|at most 1
        JOIN --class-weights balanced|like no:0.1
        JOIN --approve --no-approve|contradicts --no-approve
        JOIN --evaluate-only --local-attack blind|sends no update
        JOIN --privacy-budget epsilon:0,delta:1e-5|--privacy-budget
        JOIN --privacy-budget epsilon:1,delta:1e-5 --local-attack blind|does not cover what an attack sends
        log --home @fed|is not a site's home
        report --home @a-home|has no model yet
        report --home @a-home --lr 0|--lr
        approve ../site --home @a-home|no task "../site" is waiting
        approve one two --home @a-home|error
        """
            .lines()
            .toList()) {
      String[] parts = line.split("\\|", 2);
      printed.reset();
      assertEquals(2, site(parts[0].replace("JOIN", joining("a", TABLE))), line);
      assertHas(parts[1], Iterables.getOnlyElement(printed.err().lines().toList()));
    }
    assertFalse(PrivacyLedger.exists(dir.resolve("a-home")));
    assertEquals("no task is waiting\n", output("approve --home @a-home"));
  }

  /** Release 0.2.0, which would ignore the budget, refuses this format. */
  @Test
  void aHomeWithABudgetHasFormat2() throws Exception {
    stop.ask();
    assertEquals(130, site(joining("a", TABLE + " --privacy-budget epsilon:3,delta:1e-5")));
    assertHas("\"format\": 2,", Files.readString(dir.resolve("a-home/site.json")));
  }

  @Test
  void aMistypedUnitShowsWithoutAServer() throws Exception {
    stop.ask();
    assertEquals(
        130, site(joining("a", TABLE + " --privacy-budget epsilon:3,delta:1e-5,unit:twon")));
    assertHas("correct unit: in the budget", printed.err());
  }

  @ParameterizedTest
  @CsvSource({"patient_id, ''", "ward, ',split-by:ward'"})
  void aSiteThatHasFoundPersonsNeedsAUnitBeforeItDials(String column, String split)
      throws Exception {
    Files.writeString(
        dir.resolve("a.csv"), column + ",x,ill\n" + "p,1,no\nq,2,yes\nr,3,no\n".repeat(9));
    String budget = TABLE + split + " --privacy-budget epsilon:3,delta:1e-5";
    stop.ask();
    printed.reset();
    assertEquals(2, site(joining("a", budget)));
    assertHas("add unit:" + column, Iterables.getOnlyElement(printed.err().lines().toList()));
    assertFalse(PrivacyLedger.exists(dir.resolve("a-home")));

    assertEquals(130, site(joining("a", budget + ",unit:" + column)), printed::err);
    assertEquals(130, site(joining("a", budget + ",unit:row")), printed::err);
    assertEquals(130, site(joining("a", TABLE + split)), printed::err);
  }

  @Test
  void aSiteTrainsOnFreeTextOnlyIfItNamesTheColumn() throws Exception {
    Files.writeString(
        dir.resolve("a.csv"),
        "note,ill\n" + "feels well today,no\nhas a high fever,yes\nno pain,no\n".repeat(9));
    schema("csv,file:@a.csv,label:ill,text:note");
    Future<Integer> member =
        threads.submit(() -> {
          int refused = site(joining("a", TABLE));
          assertEquals(0, site(joining("a", TABLE + ",text:note")), printed::err);
          return refused;
        });
    train(
        "--model jvm-logistic --aggregator average --until-step 2"
            + served().replace("--min-sites 3", "--min-sites 1"));
    assertEquals(2, member.get());
    assertHas("add text:note to --data", printed.err());
  }
}
