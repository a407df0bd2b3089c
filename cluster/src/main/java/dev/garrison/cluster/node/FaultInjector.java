package dev.garrison.cluster.node;

import dev.garrison.attacks.ProtocolFault;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.wire.CodedPieces;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.proto.Answered;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.files.UncheckedIo;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Breaks the protocol on purpose, for a worker that the run attacks. Any thread. */
final class FaultInjector implements AutoCloseable {
  private static final int RANDOM_BYTES = 1000;

  /** Granules of a trickle: they take 20 s, longer than a server should wait. */
  private static final int TRICKLED = 5;

  /** The worker's normal way to send a proposal. */
  interface Way {
    /**
     * Sends a proposal and then the answer that completes it.
     *
     * @param values not changed until {@code done} is called
     */
    void send(long step, Payload values, float loss, Runnable done);
  }

  private final int worker;
  private final Codec codec;
  private final Way way;
  private final Outbox<ToServer> outbox;
  private final ScheduledExecutorService later;
  private volatile boolean closed;

  /**
   * @param codec of the proposals
   * @param outbox of the node's connection
   * @param later schedules the next bytes of a trickle
   */
  FaultInjector(
      int worker, Codec codec, Way way, Outbox<ToServer> outbox, ScheduledExecutorService later) {
    this.worker = worker;
    this.codec = codec;
    this.way = way;
    this.outbox = outbox;
    this.later = later;
  }

  /**
   * Commits a protocol fault instead of sending the proposal.
   *
   * @param row the proper proposal; not changed until {@code done} is called
   * @param done called when the row is no longer needed
   */
  void act(ProtocolFault what, long step, Payload row, float loss, Runnable done) {
    switch (what.kind()) {
      case WRONG_LENGTH -> {
        int length = row.dimension() + (what.seed().random().nextBoolean() ? 1 : -1);
        sendCopies(step, ofLength(row, length), 1, loss, done);
      }
      case WRONG_STEP -> way.send(step + 1, row, loss, done);
      case DUPLICATE -> sendCopies(step, ofLength(row, row.dimension()), 2, loss, done);
      case TRUNCATED -> {
        byte[] frame = frame(step, row, 0, CodedPieces.of(codec).most());
        finish(step, Arrays.copyOf(frame, frame.length - 1), done);
      }
      case RANDOM_BYTES -> finish(step, random(what, RANDOM_BYTES), done);
      case OVERSIZED -> finish(step, random(what, FrameMarshaller.LONGEST + 1), done);
      case TRICKLE -> trickle(step, row, 0, done);
    }
  }

  /**
   * Frees the row before anything is sent. The server may make its next request before the last
   * copy has left, and a worker that is still busy would turn that request away.
   */
  private void sendCopies(long step, Payload copy, int times, float loss, Runnable done) {
    done.run();
    for (int i = 0; i < times; i++) {
      way.send(step, copy, loss, () -> {});
    }
  }

  /**
   * Sends bytes, and then an answer without a proposal, since the bytes may not identify the
   * worker.
   */
  private void finish(long step, byte[] bytes, Runnable done) {
    done.run();
    outbox.sendRaw(bytes);
    answerNothing(step);
  }

  /**
   * Sends one granule every four seconds (for floats, a byte per second), up to {@value #TRICKLED},
   * and then an answer without a proposal.
   */
  private void trickle(long step, Payload row, int next, Runnable done) {
    if (closed) {
      done.run();
    } else if (next >= Math.min(row.dimension(), TRICKLED * codec.granule())) {
      done.run();
      answerNothing(step);
    } else {
      int granule = codec.granule();
      outbox.sendRaw(frame(step, row, next, granule));
      later.schedule(() -> trickle(step, row, next + granule, done), Float.BYTES, TimeUnit.SECONDS);
    }
  }

  /** Builds a valid frame of at most {@code most} values. */
  private byte[] frame(long step, Payload row, int from, int most) {
    int count = Math.min(row.dimension() - from, most);
    PieceSource source = PieceSource.of(codec, row);
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    frame.writeBytes(
        new PieceHeader(source.coded(), PieceHeader.proposal(worker), step, from, count).toBytes());
    UncheckedIo.run(() -> source.write(from, count, frame));
    return frame.toByteArray();
  }

  /** Copies a row, cut or extended to the given length. */
  private Payload ofLength(Payload row, int length) {
    Payload other = codec.payload(length);
    codec.code(Arrays.copyOf(row.toFloats(), length), other);
    return other;
  }

  private static byte[] random(ProtocolFault what, int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(what.seed().value()).nextBytes(bytes);
    return bytes;
  }

  private void answerNothing(long step) {
    Answered answered = Answered.newBuilder().setWorker(worker).setStep(step).build();
    outbox.send(ToServer.newBuilder().setAnswered(answered).build());
  }

  /** Stops a trickle. */
  @Override
  public void close() {
    closed = true;
  }
}
