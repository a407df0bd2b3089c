package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.sites.member.SiteLimits.Limit;
import dev.garrison.sites.server.TestFederation;
import io.grpc.Status;
import java.nio.file.Files;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class MemberValidationTest extends MemberFixture {
  private static Task.Builder validating(Task.Builder task, double share) {
    return task.addFeatures("validation").setValidationShare(share);
  }

  @Test
  void theLossIsApprovedAndLoggedAndItsRowsAreNotTrainedOn() throws Exception {
    var unused = join(MemberOptions.DEFAULTS.withLimit(Limit.APPROVE, 1));
    MockServer.Call call = offer(validating(task(1), 0.25));
    assertTrue(call.next().hasPending());
    assertShown("the validation loss on a share of 0.25");
    new Approvals(home).approve(pending());

    assertEquals(30, call.next().getJoined().getExamples());
    Evaluated answer = call.validate(1).getEvaluated();
    // A model of zeros, in single precision
    assertEquals(Math.log(2), answer.getLoss(), 1e-6);
    assertFalse(answer.hasAccuracy());
    assertTrue(
        Files.readString(home.resolve("log.jsonl"))
            .contains("validation: evaluated { step: 1 loss: 0.69"));
  }

  @Test
  void aShareThatWouldGetAroundTheLeastBatchGetsNoLoss() throws Exception {
    var unused = join(MemberOptions.DEFAULTS.withLimit(Limit.MIN_BATCH, 16));
    for (double share : new double[] {0.01, 0.99}) {
      MockServer.Call call = offer(validating(task(1), share));
      Joined joined = call.next().getJoined();
      assertEquals(40, joined.getExamples());
      assertTrue(joined.getRemark().contains("reports no validation loss"));
      assertFalse(call.validate(1).getEvaluated().getProblem().isEmpty());
      call.end(Status.UNAVAILABLE);
    }
  }

  @Test
  void validationIsRefusedUnannouncedWithoutAShareAndInAPrivateTask() throws Exception {
    Future<Boolean> site = join();
    assertTrue(offer(task(1)).joined().validate(1).hasRefused());
    TestFederation.assertRefused("a validation that the task does not have", site);
    assertBothTold("validation share", join(), validating(task(1), Double.NaN));
    assertBothTold("never in a private task", join(), validating(privateTask(1, 3), 0.2));
  }
}
