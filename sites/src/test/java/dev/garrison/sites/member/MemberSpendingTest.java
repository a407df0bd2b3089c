package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.privacy.SampledGaussian;
import dev.garrison.sites.federation.SiteFeatures;
import dev.garrison.sites.member.SiteLimits.Limit;
import dev.garrison.sites.server.TestFederation;
import io.grpc.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a member sees and decides of a run's price. At noise 3, the budget lasts for 13 steps. */
@Tag("gate")
class MemberSpendingTest extends MemberFixture {
  private static final MemberOptions BUDGETED = MemberOptions.DEFAULTS.withBudget(BUDGET);

  private static Task.Builder run(int number) {
    return privateTask(number, 3).addFeatures(SiteFeatures.AWAIT_RESULT);
  }

  private void exhaustAndComplete(MockServer.Call call, Task.Builder task)
      throws InterruptedException {
    ToServer answer;
    do {
      answer = call.step(0);
    } while (answer.hasAnswered());
    assertTrue(answer.getLeaving().getReturns(), answer::toString);
    MockServer.Call again = offer(task);
    assertTrue(again.next().getJoined().getSpent());
    assertTrue(again.deliver(9).hasFinalModelReceived());
    again.end(Status.OK);
  }

  @Test
  void theApprovalNamesThePriceAndLastsUntilTheFinalModel() throws Exception {
    Future<Boolean> site = join(BUDGETED.withLimit(Limit.APPROVE, 1).staying());
    Task.Builder task =
        privateTask(1, SampledGaussian.noiseFor(RATE, 5, 3, 1e-5)).setPlannedSteps(5);
    MockServer.Call call = offer(task);
    assertTrue(call.next().hasPending());
    assertTrue(
        new Approvals(home)
            .pending()
            .get(pending())
            .contains("this run will spend 100% of your privacy budget"));
    new Approvals(home).approve(pending());
    call.joined().end(Status.UNAVAILABLE);
    task.addFeatures(SiteFeatures.AWAIT_RESULT);
    exhaustAndComplete(offer(task).joined(), task);
    TestFederation.assertRefused("privacy budget is spent", site);
    assertShown("saved the model of step 9");
    assertBothTold("privacy budget is spent", join(), run(2));
  }

  @Test
  void theCapHoldsAgainstAFalsePlanAndARestart() throws Exception {
    assertBothTold(
        "--budget-per-run allows 25%",
        join(BUDGETED.withLimit(Limit.BUDGET_PER_RUN, 25)), run(1).setPlannedSteps(9));
    Future<Boolean> site = join();
    MockServer.Call call = offer(run(1).setPlannedSteps(2)).joined();
    call.step(0);
    call.end(Status.ABORTED);
    TestFederation.assertRefused("refuses", site);
    for (int number = 1; number <= 2; number++) {
      site = join();
      exhaustAndComplete(offer(run(number).setPlannedSteps(2)).joined(), run(number));
      assertTrue(site.get());
      assertEquals(3 * number, server.updates.size());
    }
  }

  @Test
  void aLedgerThatIsOlderThanTheLogIsRefused() throws Exception {
    Future<Boolean> site = join(BUDGETED);
    MockServer.Call call = offer(run(1)).joined();
    Path ledger = home.resolve(PrivacyLedger.FILE_NAME);
    String unused = Files.readString(ledger);
    call.ask(0, 4);
    call.next();
    String older = Files.readString(ledger);
    call.step(1);
    call.end(Status.OK);
    assertTrue(site.get());
    Files.writeString(ledger, older);
    TestFederation.assertRefused("it has 4 gradients, and the log at least 5", join());

    // The lines of release 0.3.0 have no count
    Path log = home.resolve("log.jsonl");
    Files.writeString(log, Files.readString(log).replaceAll(",\"gradients[^}]*", ""));
    Files.writeString(ledger, unused);
    TestFederation.assertRefused("it has 0 gradients, and the log at least 2", join());
  }

  @Test
  void aPatientCountsOnceAndTheServerHearsTheUnit() throws Exception {
    Files.writeString(table, "patient,a,b,ill\n" + "P1,3,4,yes\n".repeat(2000));
    var unused =
        join(MemberOptions.DEFAULTS.withBudget(PrivacyBudget.parse(BUDGET + ",unit:patient")));
    MockServer.Call call = offer(run(1));
    assertEquals("patient", call.next().getJoined().getPrivacyUnit());
    call.step(0);
    // One gradient and ten deviations of 3, over 20; a thousand rows would give 25
    assertTrue(server.updates.get(0).stream().allMatch(value -> Math.abs(value) < 31 / 20.0));
    assertShown("protects each patient");
    assertShown("take one example of each patient with probability 0.5");
    assertShown("(2000 training and 5 test examples; training groups by patient: 1)");
  }

  @Test
  void noAnswerComesBeforeTheAnswerTime() throws Exception {
    TestFederation.assertRefused(
        "needs a privacy budget", join(MemberOptions.DEFAULTS.withLimit(Limit.ANSWER_TIME, 150)));
    var unused = join(BUDGETED.withLimit(Limit.ANSWER_TIME, 150));
    MockServer.Call call = offer(run(1)).joined();
    long start = System.nanoTime();
    call.ask(0, 2);
    assertTrue(call.next().getAnswered().getSent());
    assertTrue(System.nanoTime() - start >= 300e6);
    assertShown("--answer-time 0.15");
  }

  @Test
  void scoringTheFinalModelTakesTheAnswerTimeToo() throws Exception {
    Future<Boolean> site = join(BUDGETED.withLimit(Limit.ANSWER_TIME, 900));
    MockServer.Call call = offer(run(1)).joined();
    assertTrue(call.deliver(9).hasFinalModelReceived());
    long start = System.nanoTime();
    call.end(Status.OK);
    assertTrue(site.get());
    assertTrue(System.nanoTime() - start >= 900e6);
  }

  @Test
  void aSiteWithoutUsableRowsCountsAndScoresNone() throws Exception {
    Files.writeString(table, "a,b,ill\n3,4,maybe\n");
    data = data.set("test-file", table.toString());
    Future<Boolean> site = join(BUDGETED);
    MockServer.Call call = offer(run(1)).joined();
    assertTrue(call.deliver(9).hasFinalModelReceived());
    call.end(Status.OK);
    assertTrue(site.get());
    assertShown("(0 training and 0 test examples)");
    assertShown("final model: no scores");
  }

  @Test
  void theApprovalSaysThatARunDoesNotFit() throws Exception {
    var unused = join(BUDGETED.withLimit(Limit.APPROVE, 1));
    assertTrue(offer(run(1).setPlannedSteps(40)).next().hasPending());
    assertShown("does not fit: the site's privacy budget allows 13 more steps, and the run has 40");
  }
}
