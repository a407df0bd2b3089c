package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.wire.proto.StateSent;
import dev.garrison.cluster.wire.proto.StateVector;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StateReceiverTest {
  private static final StateLimit LIMIT = new StateLimit(5, ImmutableSet.of("momentum"), 10, 3);
  private static final String TOO_MUCH = "more state than its attack declares by keptVectors";

  private final StateReceiver intake = new StateReceiver(7, 4, ImmutableMap.of(1, LIMIT, 2, LIMIT));

  private Optional<String> vector(int worker, String name, long length) {
    return intake.vector(
        StateVector.newBuilder()
            .setWorker(worker)
            .setName(name)
            .setLength(length)
            .setChannel(4)
            .build());
  }

  @Test
  void takesWhatItAllows() {
    for (int worker = 1; worker <= 2; worker++) {
      for (int i = 0; i < 3; i++) {
        assertEquals(Optional.empty(), vector(worker, "attack0/v" + i, 0));
      }
    }
    assertEquals(Optional.empty(), intake.sent(StateSent.newBuilder().setRequest(7).build()));
    assertEquals(
        Set.of(
            "worker1/attack0/v0",
            "worker1/attack0/v1",
            "worker1/attack0/v2",
            "worker2/attack0/v0",
            "worker2/attack0/v1",
            "worker2/attack0/v2"),
        intake.result().join().orElseThrow().keySet());
  }

  @Test
  void vectorsOfNoLengthAreCountedToo() {
    for (int i = 0; i < 3; i++) {
      assertEquals(Optional.empty(), vector(1, "attack0/v" + i, 0));
    }
    assertEquals(Optional.of(TOO_MUCH), vector(1, "attack0/v3", 0));
    assertTrue(intake.result().join().isEmpty());
  }

  @Test
  void moreValuesThanAllowedAreNotWaitedFor() {
    assertEquals(Optional.of(TOO_MUCH), vector(1, "attack0/v", 11));
    assertTrue(intake.result().join().isEmpty());
  }

  @Test
  void theMemoryOfAWorkerThatIsElsewhereEndsIt() {
    assertEquals(Optional.of("a memory of worker 3"), vector(3, "momentum", 1));
    assertTrue(intake.result().join().isEmpty());
  }

  @Test
  void waitsUntilAllIsSent() {
    assertEquals(Optional.empty(), vector(1, "attack0/v", 0));
    assertFalse(intake.result().isDone());
  }
}
