package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.sites.federation.SiteFeatures;
import io.grpc.Status;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberBiasTest extends MemberFixture {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyASiteWithoutABudgetFitsTheBiasThatAServerAsksFor(boolean budget) throws Exception {
    // Unequal classes, so that a fit changes the bias
    writeRows(100);
    Future<Boolean> site =
        join(budget ? MemberOptions.DEFAULTS.withBudget(BUDGET) : MemberOptions.DEFAULTS);
    MockServer.Call call =
        offer((budget ? privateTask(1, 3) : task(1)).addFeatures(SiteFeatures.OWN_BIAS)).joined();
    call.deliver(2);
    call.end(Status.OK);
    assertTrue(site.get());

    Path export = home.resolve("model");
    float[] saved =
        InferenceGraph.parse(Files.readAllBytes(export.resolve("saved_model.pb")))
            .readValues(export, new ReplicaOptions(1, false, 0, 0));
    // The server has delivered zeros, and hears only that the site joined and got them
    assertEquals(budget, Arrays.equals(new float[saved.length], saved));
    assertEquals(!budget, ProbabilityNote.SITE_BIAS.isIn(export));
    assertEquals(
        budget ? export : export.resolve("joint"), HomeModels.asDelivered(home).orElseThrow());
    assertEquals(2, server.heard.size());
  }

  @Test
  void aSiteWithABudgetTellsNoClassCounts() throws Exception {
    writeRows(100);
    Future<Boolean> site = join(MemberOptions.DEFAULTS.withBudget(BUDGET));
    MockServer.Call call = offer(privateTask(1, 3).addFeatures(SiteFeatures.CLASS_COUNTS)).joined();
    call.deliver(2);
    call.end(Status.OK);
    assertTrue(site.get());

    assertTrue(server.heard.stream().anyMatch(message -> message.hasJoined()));
    assertTrue(
        server.heard.stream().allMatch(message -> message.getJoined().getClassCountsCount() == 0));
  }
}
