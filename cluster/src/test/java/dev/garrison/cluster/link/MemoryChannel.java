package dev.garrison.cluster.link;

import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.SplittableRandom;

/** One end of a connection in memory, which moves a random number of bytes at a time. */
final class MemoryChannel implements ByteChannel {
  private final ByteBuffer incoming;
  private final ByteBuffer outgoing;
  private final SplittableRandom random;
  private boolean open = true;

  /** Both buffers hold their bytes between position and limit. */
  MemoryChannel(ByteBuffer incoming, ByteBuffer outgoing, SplittableRandom random) {
    this.incoming = incoming;
    this.outgoing = outgoing;
    this.random = random;
  }

  /** Returns a number up to a bound, with small ones as likely as large ones. */
  static int size(SplittableRandom random, int most) {
    return Math.min(most, random.nextInt(1 << random.nextInt(20)));
  }

  @Override
  public int read(ByteBuffer into) {
    if (!incoming.hasRemaining() && !open) {
      return -1;
    }
    return move(incoming, into);
  }

  @Override
  public int write(ByteBuffer from) {
    int count = move(from, outgoing.compact());
    outgoing.flip();
    return count;
  }

  private int move(ByteBuffer from, ByteBuffer into) {
    int count = size(random, Math.min(from.remaining(), into.remaining()));
    into.put(from.slice(from.position(), count));
    from.position(from.position() + count);
    return count;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  /** Ends the incoming bytes after those that are there. */
  @Override
  public void close() {
    open = false;
  }
}
