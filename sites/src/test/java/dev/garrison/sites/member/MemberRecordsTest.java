package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dev.garrison.cluster.sites.proto.FinalModelReceived;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.wire.proto.StateAsked;
import dev.garrison.cluster.wire.proto.StateRestored;
import dev.garrison.cluster.wire.proto.StateVector;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.text.UserJson;
import dev.garrison.sites.server.TestFederation;
import io.grpc.Status;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
class MemberRecordsTest extends MemberFixture {
  @Test
  void deletedRowsAreAbsentFromTheNextConnection() throws Exception {
    var unused = join();
    MockServer.Call call = offer(task(1).setBatchSize(40)).joined();
    call.step(0);
    writeRows(20);
    call.end(Status.UNAVAILABLE);
    call = offer(task(1).setBatchSize(40));
    assertEquals(20, call.next().getJoined().getExamples());
    call.step(0);
    // The gradient of the last bias is 1/2 less the share of ill patients, up to a float's rounding
    assertEquals(0, server.updates.get(0).get(5), 1e-6);
    assertEquals(0.5, server.updates.get(1).get(5), 1e-6);
    assertShown(
        "the data have changed: 20 training and 5 test examples, where there were 40 and 5");
    Files.writeString(table, Files.readString(table).replace("0,0,no", "0,1,no"));
    call.end(Status.UNAVAILABLE);
    offer(task(2)).joined();
    assertShown("with other values");
  }

  @Test
  void aStayingSiteOutlastsARefusedTaskAndKeepsEachModel() throws Exception {
    var unused = join(MemberOptions.DEFAULTS.staying().withLimit(SiteLimits.Limit.MIN_BATCH, 2));
    MockServer.Call call = offer(task(1, 0.5f, "float32")).joined();
    call.step(0);
    call.step(1);
    call.evaluate(2);
    call.send(ToNode.newBuilder().setStateAsked(StateAsked.getDefaultInstance()));
    assertTrue(call.next().hasStateVector() && call.next().hasStateSent());
    assertEquals(
        FinalModelReceived.newBuilder().setStep(2).build(),
        call.deliver(2).getFinalModelReceived());
    call.end(Status.OK);
    assertTrue(offer(task(2).setBatchSize(1)).next().hasRefused());
    offer(task(3)).joined().deliver(7);
    assertEquals(7, UserJson.read(home.resolve("model-task/task.json")).get("step").integer());
    assertTrue(Files.exists(home.resolve("earlier/1/model/saved_model.pb")));

    LogSummary log = LogSummary.read(home);
    assertEquals(
        "[limits, task, accepted, model, complete, task, refused, task, accepted, model]",
        Lists.transform(log.events(), LogSummary.Event::kind).toString());
    assertEquals(
        List.of("joined 1 4", "update 2 56", "scores 1 22", "state 1 24", "notice 2 6"),
        log.sends().stream()
            .filter(sends -> sends.run().equals(task(1).getRun()))
            .map(sends -> sends.kind() + " " + sends.count() + " " + sends.bytes())
            .toList());
  }

  @Test
  void anEvaluatedModelIsNoResult() throws Exception {
    Future<Boolean> site = join();
    MockServer.Call call = offer(task(1)).joined();
    call.step(4);
    call.evaluate(5);
    call.end(Status.OK);
    assertTrue(site.get());
    assertFalse(Files.exists(home.resolve("model")));
    assertEquals(1, UserJson.read(home.resolve("site.json")).get("format").integer());
  }

  @Test
  void aTornLineIsKeptAndSpoilsNoOther() throws Exception {
    PrivateFolder folder = new PrivateFolder(home);
    folder.create();
    folder.writeText("log.jsonl", "{\"format\":1,\"ti");
    var unused = join();
    offer(task(1)).joined().step(0);
    LogSummary log = LogSummary.read(home);
    assertEquals(1, log.unreadable());
    assertEquals(1, log.updates());
    assertEquals("task", log.events().get(0).kind());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          limits.json | {"format":2} | upgrade Garrison
          limits.json | {"format":1,"min-batc":3} | min-batc
          limits.json | {"format":1,"min-batch":-3} | 0 or more
          log.jsonl | {"format":2} | upgrade Garrison
          """)
  void recordsThatCannotBeUnderstoodStopTheSite(String file, String text, String reason)
      throws Exception {
    PrivateFolder folder = new PrivateFolder(home);
    folder.create();
    folder.writeText(file, text);
    TestFederation.assertRefused(
        reason, join(MemberOptions.DEFAULTS.withLimit(SiteLimits.Limit.MAX_STEPS, 1)));
  }

  @Test
  void aDrillKeepsItsAttacksStateAtHomeAndResumesWithoutIt() throws Exception {
    var unused =
        sites.join(
            invitation, "home", data, MemberOptions.DEFAULTS, Optional.of(PluginSpec.of("stale")));
    MockServer.Call call = offer(task(1, 0.5f, "float32")).joined();
    StateVector.Builder momentum =
        StateVector.newBuilder().setName("momentum").setLength(TestFederation.D).setChannel(4);
    call.send(ToNode.newBuilder().setStateVector(momentum));
    call.sendZeros(4, 0);
    call.send(ToNode.newBuilder().setStateRestored(StateRestored.getDefaultInstance()));
    call.step(0);
    call.send(ToNode.newBuilder().setStateAsked(StateAsked.getDefaultInstance()));
    assertEquals(momentum.build(), call.next().getStateVector());
    assertTrue(call.next().hasStateSent());
  }
}
