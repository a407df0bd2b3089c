package dev.garrison.cluster.peers;

import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.wire.IncomingPiece;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * What a neighbour has said and nobody has heard yet. Holds at most {@value #MOST} whole messages
 * and one that arrives; the line is read only while there is room. Any thread.
 */
final class Mailbox {
  /** One of this round and one of the next, as a neighbour may be a step ahead. */
  static final int MOST = 2;

  private final int dimension;
  private final Codec codec;
  private final RowBuffers<Payload> rows;
  private final Deque<Letter> whole = new ArrayDeque<>();
  private Payload row;
  private long step;
  private int channel;
  private int next;

  Mailbox(int dimension, Codec codec) {
    this.dimension = dimension;
    this.codec = codec;
    this.rows = new RowBuffers<>(() -> codec.payload(dimension));
  }

  /** Whether nothing more should be read before somebody has heard a message. */
  synchronized boolean isFull() {
    return whole.size() >= MOST;
  }

  /**
   * Adds a piece of a message.
   *
   * @return whether the message is whole now
   * @throws BreachException if it is not the next piece
   */
  synchronized boolean add(IncomingPiece<?> piece) throws BreachException {
    long offset = piece.header().offset();
    int count = piece.header().count();
    if (offset == 0 && next == 0) {
      step = piece.header().step();
      channel = piece.header().channel();
      row = row == null ? rows.take() : row;
    }
    boolean follows =
        offset == next
            && count <= dimension - next
            && piece.header().step() == step
            && piece.header().channel() == channel;
    if (!follows || channel > PeerMethod.ASKED) {
      throw new BreachException(
          "values from %d on after %d of %d".formatted(offset, next, dimension));
    }
    if (!piece.read(codec, row, next)) {
      throw new BreachException("values that are not in the run's codec");
    }
    next += count;
    if (next < dimension) {
      return false;
    }
    whole.add(new Letter(step, channel == PeerMethod.ASKED, row));
    row = null;
    next = 0;
    return true;
  }

  /** Drops the message that was arriving, since its line is gone. */
  synchronized void interrupt() {
    next = 0;
  }

  synchronized Optional<Neighbours.Message> poll() {
    return Optional.ofNullable(whole.poll());
  }

  private final class Letter implements Neighbours.Message {
    private final long step;
    private final boolean asks;
    private final Payload row;

    Letter(long step, boolean asks, Payload row) {
      this.step = step;
      this.asks = asks;
      this.row = row;
    }

    @Override
    public long step() {
      return step;
    }

    @Override
    public boolean asks() {
      return asks;
    }

    @Override
    public float[] values() {
      return row.toFloats();
    }

    @Override
    public void close() {
      rows.give(row);
    }
  }
}
