package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.sites.proto.HeldTensor;
import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.sites.federation.SiteFeatures;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NegotiationTest {
  private static final Hello PLAIN =
      Hello.newBuilder()
          .addProtocols(2)
          .addCodecs("top-k")
          .addStages("sample")
          .addStages("gradient")
          .addStages("codec")
          .build();

  private static Task.Builder task(String... stages) {
    Task.Builder task = Task.newBuilder().setCodec("top-k,ratio:0.1");
    Stream.of(stages).forEach(name -> task.addStagesBuilder().setName(name));
    return task;
  }

  private static void assertNeeds(String what, Task.Builder task) {
    String refusal = new Negotiation(PLAIN, task.build()).refusal().orElseThrow();
    assertTrue(refusal.startsWith("the run needs " + what), refusal);
  }

  @Test
  void aSiteThatFitsNoBiasStillJoinsAndIsNamed() {
    Task task = task().addFeatures(SiteFeatures.OWN_BIAS).build();
    Hello earlier = Hello.newBuilder().addProtocols(2).addCodecs("top-k").build();
    Negotiation negotiation = new Negotiation(earlier, task);

    assertTrue(negotiation.refusal().isEmpty());
    assertEquals(0, negotiation.agreed().getFeaturesCount());
    assertTrue(negotiation.missingBias().isPresent());
  }

  @Test
  void aSiteThatCannotTellItsClassCountsIsRefused() {
    Task task = task().addFeatures(SiteFeatures.CLASS_COUNTS).build();
    Hello earlier = Hello.newBuilder().addProtocols(2).addCodecs("top-k").build();

    assertTrue(new Negotiation(earlier, task).refusal().orElseThrow().contains("class-counts"));
  }

  @Test
  void aSiteThatCannotLookAheadIsRefused() {
    Task.Builder task = task("sample", "gradient", "momentum", "codec");
    task.getStagesBuilder(2).putArguments(SiteFeatures.LOOK_AHEAD, "true");

    assertNeeds("the feature look-ahead", task);
  }

  @Test
  void onlyASiteThatKnowsTheOrderOfTensorsGetsIt() {
    Task task = task().addOrder(1).addOrder(0).build();
    Hello knowing = Hello.newBuilder().addProtocols(2).addFeatures("order").build();
    assertEquals(task.getOrderList(), new Negotiation(knowing, task).agreed().getOrderList());
    Hello earlier = knowing.toBuilder().clearFeatures().build();
    assertEquals(0, new Negotiation(earlier, task).agreed().getOrderCount());
  }

  @Test
  void aSiteGetsNoTaskThatItWouldMisread() {
    assertEquals(
        Optional.empty(),
        new Negotiation(PLAIN, task("sample", "gradient", "codec").build()).refusal());
    assertNeeds(
        "the stage poisson and the stage private-gradient",
        task("poisson", "private-gradient", "codec"));
    assertNeeds("the feature settings", task().putSettings("lr", "1"));
    assertNeeds("the feature held-tensors", task().addHeldTensors(HeldTensor.getDefaultInstance()));
  }
}
