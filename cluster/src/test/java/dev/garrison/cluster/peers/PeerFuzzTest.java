package dev.garrison.cluster.peers;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.accounts.ManualClock;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.peers.proto.Farewell;
import dev.garrison.cluster.peers.proto.Hello;
import dev.garrison.cluster.peers.proto.ToPeer;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.Mutations;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.testing.Nightly;
import dev.garrison.testing.Tier;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * What a neighbour may send, changed at random, against everything behind a node's socket. Nothing
 * may throw, and what arrives whole has the right length.
 */
class PeerFuzzTest {
  private static final long SEED = Nightly.seed(20261221);
  private static final int FRAMES = Nightly.tries(Tier.choose(20_000, 200_000));
  private static final int D = 9;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final FrameMarshaller<ToPeer> marshaller = new FrameMarshaller<>(ToPeer.parser());

  /** A call as gRPC has it: messages come one by one, when they are asked for. */
  private static final class FakeCall implements PeerLine.Call {
    private int wanted;
    private boolean over;
    private int bugs;

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void send(Frame<ToPeer> frame) {}

    @Override
    public void request() {
      wanted++;
    }

    @Override
    public void finish() {
      over = true;
    }

    @Override
    public void cut(Status status) {
      over = true;
      bugs += status.getCode() == Status.Code.INTERNAL ? 1 : 0;
    }
  }

  private byte[] frame(int k) {
    int count = 1 + random.nextInt(D);
    return switch (k % 5) {
      case 0 ->
          control(
              ToPeer.newBuilder()
                  .setHello(
                      Hello.newBuilder()
                          .setProtocol(PeerMethod.PROTOCOL)
                          .setNode(1)
                          .setAgreement(ByteString.copyFrom(new byte[32])))
                  .build());
      case 1 -> control(ToPeer.newBuilder().setFarewell(Farewell.getDefaultInstance()).build());
      case 2 -> piece(0, count);
      default -> piece(0, D);
    };
  }

  private static byte[] control(ToPeer message) {
    return ByteBuffer.allocate(1 + message.getSerializedSize())
        .put((byte) 0)
        .put(message.toByteArray())
        .array();
  }

  private byte[] piece(long from, int count) {
    PieceHeader header =
        new PieceHeader(false, random.nextInt(2), random.nextInt(1000), from, count);
    ByteBuffer frame =
        ByteBuffer.allocate(PieceHeader.SIZE + Float.BYTES * count).order(ByteOrder.LITTLE_ENDIAN);
    frame.put(header.toBytes());
    while (frame.hasRemaining()) {
      frame.putFloat(random.nextFloat());
    }
    return frame.array();
  }

  @Test
  void nothingThatANeighbourSendsDoesHarm() {
    ManualClock clock = new ManualClock();
    PeerLink link =
        new PeerLink(
            "node 1",
            new Account(() -> "node 1", clock),
            new Mailbox(D, new Float32()),
            new News());
    int heard = 0;
    int breaches = 0;
    int k = 0;
    while (k < FRAMES) {
      FakeCall call = new FakeCall();
      PeerLine line =
          new PeerLine(
              call,
              (own, hello) -> {
                // As if it had waited long enough after its last breach
                clock.advance(Duration.ofMinutes(5));
                link.join(own);
                return link;
              });
      line.greet(Hello.getDefaultInstance());
      line.request();
      line.received(marshaller.parse(new ByteArrayInputStream(frame(0))));
      while (!call.over && k++ < FRAMES) {
        byte[] frame = frame(random.nextInt(1, 40));
        boolean changed = random.nextInt(4) == 0;
        line.received(
            marshaller.parse(
                new ByteArrayInputStream(changed ? Mutations.of(frame, random) : frame)));
        Optional<Neighbours.Message> next = link.hear();
        if (next.isPresent()) {
          assertTrue(next.get().values().length == D && next.get().step() >= 0);
          next.get().close();
          heard++;
        }
      }
      assertTrue(call.bugs == 0, "a bug here");
      breaches += call.over ? 1 : 0;
      line.ended("over");
    }
    assertTrue(heard > FRAMES / 10, "heard " + heard);
    assertTrue(breaches > FRAMES / 100, "breaches " + breaches);
  }
}
