package dev.garrison.sites.member;

import static dev.garrison.sites.server.TestFederation.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.TextFormat;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.update.Privacy;
import dev.garrison.cluster.update.StageMessages;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.privacy.ClassWeights;
import dev.garrison.experiments.privacy.PrivacyBudget;
import dev.garrison.experiments.privacy.PrivacyLedger;
import dev.garrison.experiments.privacy.SampledGaussian;
import dev.garrison.experiments.sites.SiteData;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.server.TestFederation;
import dev.garrison.testing.OwnJvm;
import dev.garrison.testing.RunningProgram;
import io.grpc.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
class MemberBudgetTest extends MemberFixture {
  private static final MemberOptions BUDGETED = MemberOptions.DEFAULTS.withBudget(BUDGET);
  private static final SampledGaussian USUAL = new SampledGaussian(RATE, 3);

  /** Repeats one step until the site leaves; returns how often it answered. */
  private static int exhaust(MockServer.Call call) throws InterruptedException {
    for (int answers = 0; answers < 100; answers++) {
      ToServer answer = call.step(0);
      if (!answer.getAnswered().getSent()) {
        assertTrue(
            answer.getLeaving().getReason().contains("privacy budget is spent"), answer::toString);
        return answers;
      }
    }
    throw new AssertionError("the site never leaves");
  }

  private static void assertWholeBudget(long gradients) {
    assertTrue(USUAL.epsilon(gradients, 1e-5) <= 3, "more than the budget");
    assertTrue(USUAL.epsilon(gradients + 1, 1e-5) > 3, "less than the budget");
  }

  @Test
  void repeatsRewindsLocalStepsAndNewRunsGetExactlyTheBudget() throws Exception {
    Future<Boolean> site = join(BUDGETED);
    MockServer.Call call = offer(privateTask(1, 3).setPlannedSteps(500));
    assertTrue(call.next().getJoined().getRemark().contains("the planned run does not fit"));
    for (int step : new int[] {7, 7, 0}) {
      assertTrue(call.step(step).getAnswered().getSent());
      assertEquals(server.updates.size(), PrivacyLedger.read(home).gradients());
    }
    call.ask(1, 4);
    assertTrue(call.next().getAnswered().getSent());
    call.end(Status.OK);
    assertTrue(site.get());

    site = join();
    assertWholeBudget(3 + 4 + exhaust(offer(privateTask(2, 3).setPlannedSteps(1)).joined()));
    assertRefused("privacy budget is spent", site);
    assertBothTold("privacy budget is spent", join(BUDGETED), privateTask(3, 3));
    assertEquals(server.updates.size(), Set.copyOf(server.updates).size(), "noise was repeated");
  }

  @Test
  void lowerNoiseCostsMore() throws Exception {
    Future<Boolean> site = join(BUDGETED);
    MockServer.Call call = offer(privateTask(1, 3)).joined();
    call.step(0);
    call.end(Status.UNAVAILABLE);
    assertBothTold("privacy budget is spent", site, privateTask(1, 0.5));
    site = join();
    int answers = exhaust(offer(privateTask(1, 2)).joined());
    assertRefused("privacy budget is spent", site);
    // By dp-accounting's RDP, one step at noise 3 and four at 2 have epsilon 2.92, and five 3.22
    assertEquals(4, answers);
  }

  @Test
  void whatTheGuaranteeDoesNotCoverIsRefusedBeforeARowIsRead() throws Exception {
    Files.writeString(table, "other,columns\n1,2\n");
    assertBothTold("the task has no privacy", join(BUDGETED), task(1));
    assertBothTold("it has protocol 1", join(), privateTask(1, 3).setProtocol(1));
    assertBothTold("batch normalization", join(), privateTask(1, 3).setStateSize(2));
    schema += "x";
    assertBothTold("SavedModel", join(), privateTask(1, 3).clearModel().setGraphLength(1));
    data = PluginSpec.of("csv").set("file", table.toString()).set("split", "random");
    assertRefused("a split by position", join());
    data = data.set("split", "latest");
    assertRefused("a split by position", join());
    data = data.set("split", "inputs");
    assertRefused("leave split:inputs out", join());
    assertEquals(0, PrivacyLedger.read(home).gradients());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCaptureOfAPrivateTaskHasNoLossScoreOrCount(boolean budget) throws Exception {
    Future<Boolean> site = join(budget ? BUDGETED : MemberOptions.DEFAULTS);
    MockServer.Call call = offer(privateTask(1, 3).setPlannedSteps(2)).joined();
    call.step(1);
    call.evaluate(2);
    call.deliver(2);
    call.end(Status.OK);
    assertTrue(site.get());
    assertEquals(
        List.of(
            TextFormat.parse("joined { no_scores: true }", ToServer.class),
            TextFormat.parse("answered { step: 1 sent: true loss_withheld: true }", ToServer.class),
            TextFormat.parse(
                "evaluated { step: 2 problem: 'scores stay at the site' }", ToServer.class),
            TextFormat.parse("final_model_received { step: 2 }", ToServer.class)),
        server.heard);
    assertShown("final model: accuracy 0.4000");
  }

  @Test
  void aFileInWhichOneRowHidesOthersIsRefusedBeforeTheSiteDials() throws Exception {
    Files.writeString(table, "a,b,ill,note\n1,1,no,\"\n2,2,no,none\n3,3,yes,2\"\n");
    assertRefused("quotation marks join them", join(BUDGETED));
    assertEquals(List.of(), server.heard);
  }

  @Test
  void aClassWeightActsAfterClipping() throws Exception {
    Files.writeString(table, "a,b,ill\n" + "3,3,no\n".repeat(100));
    MemberOptions ample =
        MemberOptions.DEFAULTS.withBudget(PrivacyBudget.parse("epsilon:900,delta:1e-5"));
    Task.Builder task = task(1);
    StageMessages.write(StageMessages.read(task.build()).with(new Privacy(1, 0.1, 0.01, 1)), task);
    Future<Boolean> site = join(ample.withClassWeights(ClassWeights.parse("non:0.25")));
    offer(task).next();
    assertRefused("no class \"non\"", site);

    var unused = join(ample.withClassWeights(ClassWeights.parse("no:0.25")));
    offer(task).joined().step(0);
    double squares = server.updates.get(0).stream().mapToDouble(value -> value * value).sum();
    // Ten deviations of the noise
    assertEquals(100 * 0.01 * 0.25, Math.sqrt(squares), 0.01);
  }

  @Test
  void declaredRowsReplaceTheServersDivisor() throws Exception {
    var unused =
        join(MemberOptions.DEFAULTS.withBudget(PrivacyBudget.parse(BUDGET + ",rows:2000000")));
    offer(privateTask(1, 3)).joined().step(0);
    // The sum is at most 40 and ten deviations of 3, and is divided by a million instead of 20
    assertTrue(server.updates.get(0).stream().allMatch(value -> Math.abs(value) < 70e-6));
  }

  @Test
  void aChangedSchemaWaitsForApprovalBeforeARowIsRead() throws Exception {
    var unused = join(BUDGETED);
    offer(privateTask(1, 3)).joined().end(Status.UNAVAILABLE);
    schema = schema.replace("\"yes\"", "\"maybe\"");
    MockServer.Call call = offer(privateTask(1, 3));
    assertTrue(call.next().hasPending());
    new Approvals(home).approve(pending());
    assertTrue(call.joined().step(0).getAnswered().getSent(), "an unknown class counts as zero");
  }

  @Test
  void aLostOrDamagedLedgerStopsTheSite() throws Exception {
    Future<Boolean> site = join(BUDGETED);
    MockServer.Call call = offer(privateTask(1, 3)).joined();
    Files.delete(home.resolve(PrivacyLedger.FILE_NAME));
    assertFalse(call.step(0).hasAnswered());
    assertRefused(PrivacyLedger.FILE_NAME, site);
    assertRefused(PrivacyLedger.FILE_NAME, join());
    assertRefused(PrivacyLedger.FILE_NAME, join(BUDGETED));
    new PrivateFolder(home).writeText(PrivacyLedger.FILE_NAME, "{");
    assertRefused(PrivacyLedger.FILE_NAME, join(BUDGETED));
    assertEquals(List.of(), server.updates);
  }

  @Test
  @Tag("process")
  @Timeout(600)
  void aKillRefundsNothingAndTheLogHoldsEveryUpdate() throws Exception {
    Path file = sites.dir.resolve("site.invite");
    invitation.write(file);
    try (RunningProgram site =
        new RunningProgram(
            OwnJvm.brief(BudgetedSite.class, file.toString(), home.toString(), data.toString()))) {
      MockServer.Call call = offer(privateTask(1, 3)).joined();
      for (int step = 0; step < 5; step++) {
        call.step(step);
        assertEquals(step + 1, LogSummary.read(home).updates());
      }
      assertRefused("another site is running", join());
      call.ask(5, 0);
      site.signal("KILL");
      assertEquals(137, site.status());
      call.next();
    }
    long logged = LogSummary.read(home).updates();
    long charged = PrivacyLedger.read(home).gradients();
    assertTrue(server.updates.size() <= logged && logged <= charged && charged <= 6);
    var unused = join();
    assertWholeBudget(charged + exhaust(offer(privateTask(1, 3)).joined()));
    assertEquals(server.updates.size(), Set.copyOf(server.updates).size(), "noise was repeated");
  }

  /** A site in a process of its own. Its arguments are the invitation, the home and the data. */
  static final class BudgetedSite {
    private BudgetedSite() {}

    public static void main(String[] words) throws Exception {
      PluginRegistry registry = TestRuns.registry();
      SitePolicy policy =
          new SitePolicy(
              registry,
              new SiteData(registry, PluginSpec.parse(words[2])),
              1000,
              false,
              false,
              Optional.empty());
      new SiteClient(
              Invitation.read(Path.of(words[0])),
              Path.of(words[1]),
              policy,
              Optional.empty(),
              System.out::print)
          .run(Optional.of(TestFederation.LONG), BUDGETED);
    }
  }
}
