package dev.garrison.cluster.node;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.attacks.ProtocolFault;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultInjectorTest {
  private final float[] row = {1, 2, 3};
  private final List<String> events = new ArrayList<>();
  private final List<Payload> proposals = new ArrayList<>();
  private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();

  @AfterEach
  void close() {
    later.shutdownNow();
  }

  /** The server may make its next request as soon as it has seen the fault. */
  @ParameterizedTest
  @CsvSource({
    "WRONG_LENGTH, free proposal",
    "DUPLICATE, free proposal proposal",
    "TRUNCATED, free frame frame",
    "RANDOM_BYTES, free frame frame",
    "OVERSIZED, free frame frame"
  })
  void theWorkerIsFreeBeforeTheServerSeesTheFault(ProtocolFault.Kind kind, String expected) {
    act(kind);
    assertEquals(expected, String.join(" ", events));
  }

  @Test
  void theNextStepDoesNotChangeADuplicate() {
    act(ProtocolFault.Kind.DUPLICATE);
    Arrays.fill(row, 0);
    assertEquals(2, proposals.size());
    proposals.forEach(sent -> assertArrayEquals(new float[] {1, 2, 3}, sent.toFloats()));
  }

  private void act(ProtocolFault.Kind kind) {
    FaultInjector.Way way =
        (step, values, loss, done) -> {
          events.add("proposal");
          proposals.add(values);
          done.run();
        };
    Outbox.Line<ToServer> line =
        new Outbox.Line<>() {
          @Override
          public boolean isReady() {
            return true;
          }

          @Override
          public void send(Frame<ToServer> frame) {
            events.add("frame");
          }
        };
    try (FaultInjector injector =
        new FaultInjector(0, new Float32(), way, new Outbox<>(line), later)) {
      ProtocolFault fault = new ProtocolFault(kind, new Seed(1));
      injector.act(fault, 5, new Payload.Floats(row), 0, () -> events.add("free"));
    }
  }
}
