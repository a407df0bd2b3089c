package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.ManualClock;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.proto.DataWanted;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.Refused;
import dev.garrison.cluster.wire.proto.StateSent;
import dev.garrison.cluster.wire.proto.StateVector;
import dev.garrison.cluster.wire.proto.ToServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeMessagesTest {
  private static final long SLACK = 16 << 20;

  private final FrameMarshaller<ToServer> marshaller = new FrameMarshaller<>(ToServer.parser());
  private final List<String> log = new ArrayList<>();
  private final NodeMessages inbox =
      new NodeMessages(
          ImmutableMap.of(),
          2,
          new WorkerTallies(2),
          new Account(() -> "node", new ManualClock()),
          new Log());

  private final class Log implements NodeMessages.Listener {
    @Override
    public void ready(String version, String host) {
      log.add("ready");
    }

    @Override
    public void refused(String reason) {
      log.add("refused: " + reason);
    }

    @Override
    public boolean wants(List<String> arguments) {
      return log.add("wants " + arguments);
    }

    @Override
    public void malformed(String problem) {}

    @Override
    public void failed(int worker, String problem) {}

    @Override
    public void cutOff(String why) {
      log.add(why);
    }

    @Override
    public void evaluated(Evaluated evaluated) {}

    @Override
    public boolean drifted(long step) {
      return false;
    }
  }

  private void receive(byte... bytes) {
    inbox.receive(marshaller.parse(new ByteArrayInputStream(bytes)));
  }

  private static byte[] control(ToServer message) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(0);
    bytes.writeBytes(message.toByteArray());
    return bytes.toByteArray();
  }

  /** How many of these are read until the node is said to send too much. */
  private long untilFlooded(byte[] frame) {
    inbox.allow(0);
    inbox.excuse(Integer.MAX_VALUE);
    long count = 0;
    while (log.isEmpty()) {
      receive(frame);
      count++;
      assertTrue(count <= SLACK / Math.max(1000, frame.length), "for ever");
    }
    assertEquals(List.of("cut off for a while, since it sent more than it was asked for"), log);
    return count;
  }

  @Test
  void aFewDozenMalformedFramesEndTheConnectionUnlessTheRunsAttackSendsThem() {
    for (int step = 0; step < 100; step++) {
      inbox.excuse(1);
      receive((byte) 7);
    }
    for (int k = 0; k < 31; k++) {
      receive((byte) 7);
    }
    assertEquals(List.of(), log);
    receive((byte) 7);
    receive((byte) 7);
    assertEquals(List.of("cut off for a while, since it sent 32 malformed messages"), log);
  }

  @Test
  void anEmptyFrameIsNotFree() {
    assertTrue(untilFlooded(new byte[0]) <= SLACK / 1000);
  }

  @Test
  void aMessageCostsWhatCameAndNotWhatItSays() {
    byte[] once = control(ToServer.newBuilder().setStateSent(StateSent.newBuilder()).build());
    ByteArrayOutputStream often = new ByteArrayOutputStream();
    often.write(0);
    for (int i = 0; i < 100_000; i++) {
      often.write(once, 1, once.length - 1);
    }
    assertTrue(untilFlooded(often.toByteArray()) <= SLACK / 100_000);
  }

  @Test
  void stateThatOutlastsAStepIsNoFlood() {
    int length = 80 * PieceHeader.MOST;
    StateLimit limit = new StateLimit(length, ImmutableSet.of("momentum"), 0, 0);
    StateReceiver state = new StateReceiver(1, 3, ImmutableMap.of(0, limit));
    inbox.expect(state);
    StateVector.Builder vector =
        StateVector.newBuilder().setName("momentum").setLength(length).setChannel(3);
    receive(control(ToServer.newBuilder().setStateVector(vector).build()));
    inbox.allow(0);
    for (int from = 0; from < length; from += PieceHeader.MOST) {
      byte[] header = new PieceHeader(false, 3, 1, from, PieceHeader.MOST).toBytes();
      receive(Arrays.copyOf(header, FrameMarshaller.LONGEST));
    }
    assertEquals(List.of(), log);
    assertEquals((long) Float.BYTES * length, state.bytes());
  }

  @Test
  void afterARefusalNothingIsRead() {
    byte[] refusal =
        control(ToServer.newBuilder().setRefused(Refused.newBuilder().setReason("no")).build());
    for (int i = 0; i < 10; i++) {
      receive(refusal);
    }
    assertEquals(List.of("refused: no"), log);
  }

  @Test
  void filesAreAskedForOnlyOnce() {
    byte[] request =
        control(
            ToServer.newBuilder()
                .setDataWanted(DataWanted.newBuilder().addArguments("file"))
                .build());
    receive(request);
    receive(request);
    assertEquals(List.of("wants [file]"), log);
  }
}
