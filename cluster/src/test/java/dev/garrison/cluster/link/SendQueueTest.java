package dev.garrison.cluster.link;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.link.Message.Kind;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.OutgoingPiece;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import io.grpc.Drainable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SendQueueTest {
  private static final long SEED = 20270106;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final SendQueue queue = new SendQueue();
  private final ByteBuffer wire = ByteBuffer.allocate(4 << 20).flip();
  private final ByteStream stream = new PlainStream(new MemoryChannel(wire, wire, random));

  private static InputStream piece(PieceSource source, int from, int count) {
    return NodeMethod.TRAIN.streamRequest(
        new OutgoingPiece<>(new PieceHeader(false, 0, 1, from, count), source));
  }

  private byte[] written() throws IOException {
    while (!queue.writeTo(stream)) {
      Thread.onSpinWait();
    }
    return Arrays.copyOf(wire.array(), wire.limit());
  }

  @Test
  void floatsKeepTheirBitsAtEveryPositionInAChunk() throws IOException {
    float[] values = new float[PieceHeader.MOST + 9];
    for (int i = 0; i < values.length; i++) {
      values[i] = Float.intBitsToFloat(random.nextInt());
    }
    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    for (int i = 0; i < 60; i++) {
      int from = random.nextInt(10);
      int count = 1 + MemoryChannel.size(random, PieceHeader.MOST - 1);
      queue.add(Kind.FRAME, piece(PieceSource.of(values), from, count));
      expected.writeBytes(MessageReaderTest.prefix(0, PieceHeader.SIZE + Float.BYTES * count));
      ((Drainable) piece(PieceSource.of(values), from, count)).drainTo(expected);
      if (random.nextInt(4) == 0) {
        queue.writeTo(stream);
      }
    }
    assertArrayEquals(expected.toByteArray(), written(), "seed " + SEED);
  }

  @Test
  void hasNoRoomUntilItsBytesAreTaken() throws IOException {
    queue.add(Kind.FRAME, new ByteArrayInputStream(new byte[SendQueue.FULL]));
    assertFalse(queue.hasRoom());
    written();
    assertTrue(queue.hasRoom() && queue.isEmpty());
  }

  @Test
  void nothingFollowsAFrameThatFailedHalfway() throws IOException {
    PieceSource tooShort = (from, count, out) -> out.write(7);
    assertThrows(IOException.class, () -> queue.add(Kind.FRAME, piece(tooShort, 0, 2)));
    byte[] partial = written();
    queue.add(Kind.FRAME, new ByteArrayInputStream(new byte[99]));
    assertArrayEquals(partial, written());
  }
}
