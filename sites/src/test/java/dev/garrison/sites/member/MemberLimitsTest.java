package dev.garrison.sites.member;

import static dev.garrison.sites.server.TestFederation.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.UnknownFieldSet;
import dev.garrison.cluster.sites.proto.Stage;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.sites.member.SiteLimits.Limit;
import io.grpc.Status;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class MemberLimitsTest extends MemberFixture {
  private static MemberOptions limit(Limit limit, int value) {
    return MemberOptions.DEFAULTS.withLimit(limit, value);
  }

  @Test
  void aSecondRunWithBatchesOfOneGetsNoUpdateUntilTheMemberLiftsItsLimit() throws Exception {
    Future<Boolean> site = join(limit(Limit.MIN_BATCH, 16));
    MockServer.Call first = offer(task(1)).joined();
    assertTrue(first.step(0).getAnswered().getSent());
    first.end(Status.UNAVAILABLE);
    assertBothTold("--min-batch 16", site, task(2).setBatchSize(1));
    assertBothTold("--min-batch 16", join(), task(2).setBatchSize(15));
    assertEquals(1, server.updates.size());
    var unused = join(limit(Limit.MIN_BATCH, 0));
    assertTrue(offer(task(2).setBatchSize(1)).joined().step(0).getAnswered().getSent());
  }

  @Test
  void tooFewRowsAreRefusedWithoutTellingTheirNumber() throws Exception {
    Future<Boolean> site = join(limit(Limit.MIN_ROWS, 41));
    offer(task(1));
    assertRefused("has 40 training examples, and this site demands --min-rows 41", site);
    site = join(limit(Limit.MIN_ROWS, 40).withLimit(Limit.MIN_BATCH, 21));
    offer(privateTask(1, 0.1));
    assertRefused("a share of 0.5 of its 40 training examples is less than --min-batch 21", site);
    site = join(limit(Limit.MIN_BATCH, 41));
    offer(task(1).setBatchSize(64));
    assertRefused("--min-batch 41", site);
    assertFalse(server.heard.toString().contains("40"), server.heard::toString);
  }

  @Test
  void neitherNewRunsNorRestartsRenewTheSteps() throws Exception {
    Future<Boolean> site = join(limit(Limit.MAX_STEPS, 3));
    MockServer.Call call = offer(task(1).setPlannedSteps(3));
    assertEquals("", call.next().getJoined().getRemark());
    call.step(0);
    call.step(0);
    call.end(Status.OK);
    assertTrue(site.get());
    site = join();
    call = offer(task(2).setPlannedSteps(7).setCurrentStep(5));
    assertTrue(
        call.next().getJoined().getRemark().contains("allows 1 more steps, and the run has 2"));
    call.step(5);
    assertTrue(call.step(6).hasLeaving());
    assertRefused("--max-steps 3", site);
    assertBothTold("--max-steps 3", join(), task(3));
    assertEquals(3, server.updates.size());
    Files.delete(home.resolve("log.jsonl"));
    assertRefused("log.jsonl: is gone", join());
  }

  @Test
  void aNewOrChangedTaskWaitsForApprovalButAResumedOneDoesNot() throws Exception {
    var unused = join(limit(Limit.APPROVE, 1));
    MockServer.Call call = offer(task(1));
    assertTrue(call.next().hasPending());
    assertShown("will read: the columns a, b, and the label ill");
    new Approvals(home).approve(pending());
    call.joined().end(Status.UNAVAILABLE);
    offer(task(1).setCurrentStep(9).setSeat(2)).joined().end(Status.UNAVAILABLE);

    call = offer(task(2));
    assertTrue(call.next().hasPending());
    String read = pending();
    call.end(Status.UNAVAILABLE);
    call = offer(task(1).setBatchSize(1));
    call.ask(0, 0);
    assertTrue(call.next().hasPending());
    assertThrows(UserException.class, () -> new Approvals(home).approve(read));
    assertTrue(new Approvals(home).pending().get(pending()).contains("in batches of 1,"));
    assertEquals(List.of(), server.updates);
    new Approvals(home).approve(pending());
    assertTrue(call.joined().next().getAnswered().getSent());
    call.ask(1, 5);
    assertTrue(call.next().hasRefused());
  }

  @Test
  void aSiteThatOnlyEvaluatesSendsScoresAndNoUpdate() throws Exception {
    assertBothTold(
        "it has protocol 1", join(limit(Limit.EVALUATE_ONLY, 1)), task(1).setProtocol(1));
    data = PluginSpec.of("csv").set("file", table.toString());
    Future<Boolean> site = join();
    MockServer.Call call = offer(task(1).addFeatures("evaluate-only")).joined();
    assertEquals(0.5, call.evaluate(3).getEvaluated().getAccuracy());
    assertShown("step 3: accuracy 0.5000, loss 0.6931 on this site's 40 test examples");
    assertTrue(call.step(3).hasRefused());
    assertRefused("only evaluates", site);
    assertEquals(List.of(), server.updates);
  }

  @Test
  void whatIsUnknownIsRefusedByName() throws Exception {
    assertBothTold(
        "whiten", join(), privateTask(1, 3).addStages(2, Stage.newBuilder().setName("whiten")));
    assertBothTold("masking", join(), task(1).addFeatures("masking"));
    UnknownFieldSet later = UnknownFieldSet.newBuilder().mergeVarintField(999, 1).build();
    assertBothTold("unknown fields [999]", join(), task(1).setUnknownFields(later));
  }

  @Test
  void onlyLimitsNeedAHomeThatCanBeLocked() throws Exception {
    new PrivateFolder(home).create();
    Files.createDirectory(home.resolve("running"));
    assertRefused("limits need a file lock", join(limit(Limit.MAX_STEPS, 3)));
    var unused = join();
    assertTrue(offer(task(1)).joined().step(0).getAnswered().getSent());
  }

  @Test
  void aHomeWithLimitsServesOneSiteAtATime() throws Exception {
    var unused = join();
    offer(task(1)).joined();
    assertRefused("another site is running", join(limit(Limit.MAX_STEPS, 3)));
    assertFalse(Files.exists(home.resolve("limits.json")));
  }

  @Test
  void aRenewedCertificateIsStoredOnlyIfItIsTheSites() throws Exception {
    Future<Boolean> site = join();
    offer(task(1)).joined().end(Status.UNAVAILABLE);
    String renewed = sites.federation.certify(sites.federation.members().get(0));
    offer(task(1).setCertificate(renewed)).joined().end(Status.UNAVAILABLE);
    offer(task(1).setCertificate(sites.enrol(sites.federation, "other").certificate()));
    assertRefused("not this site's", site);
    JsonObject stored =
        JsonParser.parseString(Files.readString(home.resolve("site.json"))).getAsJsonObject();
    assertEquals(renewed, stored.get("certificate").getAsString());
  }
}
