package dev.garrison.cluster.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import com.sun.management.ThreadMXBean;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.testing.Nightly;
import dev.garrison.testing.Tier;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged streams in random fragments, beside a reader that sees each stream whole. */
class MessageReaderTest {
  private static final long SEED = Nightly.seed(20270104);
  private static final int STREAMS = Nightly.tries(Tier.choose(600, 10_000));
  private static final int LONGEST = FrameMarshaller.LONGEST;

  /** The reader's buffer has 274 KiB; the rest allows for messages, text and loaded classes. */
  private static final long MEMORY_CAP = 1 << 20;

  private static final int[] LENGTHS = {
    0, 1, 2048, 2049, LONGEST, LONGEST + 1, Integer.MAX_VALUE, Integer.MIN_VALUE, -1, -5
  };

  private final SplittableRandom random = new SplittableRandom(SEED);

  static byte[] prefix(int kind, int length) {
    return ByteBuffer.allocate(5)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put((byte) kind)
        .putInt(length)
        .array();
  }

  private byte[] damagedStream() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int left = random.nextInt(12); left > 0; left--) {
      int kind = random.nextInt(20) == 0 ? random.nextInt(256) : random.nextInt(3);
      int frame = random.nextInt(8) == 0 ? LONGEST : MemoryChannel.size(random, LONGEST);
      byte[] body = new byte[kind == 0 ? frame : kind == 1 ? 0 : 1 + random.nextInt(2048)];
      random.nextBytes(body);
      boolean lies = random.nextInt(15) == 0;
      out.writeBytes(prefix(kind, lies ? LENGTHS[random.nextInt(LENGTHS.length)] : body.length));
      out.writeBytes(body);
    }
    byte[] stream = out.toByteArray();
    if (stream.length > 0 && random.nextBoolean()) {
      stream[MemoryChannel.size(random, stream.length - 1)] ^= (byte) (1 << random.nextInt(8));
    }
    return random.nextInt(4) == 0
        ? Arrays.copyOf(stream, random.nextInt(stream.length + 1))
        : stream;
  }

  private static String describe(int kind, ByteBuffer body) {
    return kind + " " + body.remaining() + " " + Hashing.crc32c().hashBytes(body);
  }

  /** Lists the messages as the manual defines them, and then how the stream ends. */
  private static List<String> oracle(byte[] stream) {
    ByteBuffer in = ByteBuffer.wrap(stream).order(ByteOrder.LITTLE_ENDIAN);
    List<String> found = new ArrayList<>();
    String end = "end";
    while (in.remaining() >= 5) {
      int kind = in.get() & 0xff;
      long length = in.getInt() & 0xffffffffL;
      if (kind > 2 || (kind == 2 && length == 0)) {
        end = "INVALID_ARGUMENT";
        break;
      } else if (length > new int[] {262_172, 0, 2048}[kind]) {
        end = "RESOURCE_EXHAUSTED";
        break;
      } else if (length > in.remaining()) {
        break;
      }
      found.add(describe(kind, in.slice(in.position(), (int) length)));
      in.position(in.position() + (int) length);
    }
    found.add(end);
    return found;
  }

  private List<String> read(byte[] stream) throws IOException {
    MemoryChannel channel =
        new MemoryChannel(ByteBuffer.wrap(stream), ByteBuffer.allocate(0), random);
    channel.close();
    MessageReader reader = new MessageReader(new PlainStream(channel));
    List<String> found = new ArrayList<>();
    try {
      while (true) {
        reader
            .next()
            .ifPresent(message -> found.add(describe(message.kind().number, message.body())));
      }
    } catch (EOFException e) {
      found.add("end");
    } catch (StatusException e) {
      found.add(e.getStatus().getCode().name());
    }
    return found;
  }

  /** Returns this thread's allocations on the heap, plus all buffers outside it. */
  private static long memory() {
    long direct =
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .mapToLong(BufferPoolMXBean::getTotalCapacity)
            .sum();
    return direct
        + ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
  }

  @Test
  @Tag("gate")
  void anyStreamGivesItsMessagesOrAReasonWithinTheCapOnMemory() throws IOException {
    // Loads the classes, which would count as allocations
    read(prefix(0, -1));
    oracle(prefix(0, 0));
    Set<String> ends = new HashSet<>();
    for (int i = 0; i < STREAMS; i++) {
      byte[] stream = damagedStream();
      String where = "seed " + SEED + ", stream " + i;
      List<String> expected = oracle(stream);
      long before = memory();
      List<String> found = read(stream);
      long used = memory() - before;
      assertEquals(expected, found, where);
      assertTrue(used < MEMORY_CAP, where + ": " + used + " bytes");
      ends.add(found.get(found.size() - 1));
    }
    assertEquals(Set.of("end", "INVALID_ARGUMENT", "RESOURCE_EXHAUSTED"), ends);
  }

  @Test
  void aReasonForClosingIsOneShortLine() {
    Status hostile =
        new Message(Message.Kind.CLOSE, ByteBuffer.wrap(new byte[] {-1, 27, '\n', 'x'})).status();
    assertEquals(Status.Code.UNKNOWN, hostile.getCode());
    assertEquals("??x", hostile.getDescription());
    ByteBuffer longest = Message.closing(Status.ABORTED.withDescription("😀".repeat(9999)));
    assertTrue(longest.remaining() <= Message.Kind.CLOSE.maxLength);
  }
}
