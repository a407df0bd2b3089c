package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.MedianResponseTime;
import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.update.Transforms;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.FrameMarshaller;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A worker that looks ahead, and the server's copy of its momentum. */
class LookAheadBackupTest {
  private static final int D = 2;
  private static final UpdateSpec PLAIN = UpdateSpec.of(0, 0.9f, PluginSpec.of("float32"));
  private static final UpdateSpec AHEAD = PLAIN.withLookAhead();

  private final SplittableRandom random = new SplittableRandom(1);
  private int allocated;
  private final RowBuffers<Payload> rows =
      new RowBuffers<>(() -> {
        allocated++;
        return new Payload.Floats(new float[D]);
      });
  private final PendingAnswers board = new PendingAnswers();
  private final ProposalReceiver receiver =
      new ProposalReceiver(
          0,
          D,
          0,
          new Float32(),
          rows,
          StateKind.SENT,
          new WorkerTallies(1),
          board,
          Optional.empty());
  private final WorkerBackup backup = receiver.backup();
  private Transforms worker = newWorker(AHEAD);
  private long step;

  LookAheadBackupTest() {
    backup.sends(AHEAD.lookAhead());
  }

  private static Transforms newWorker(UpdateSpec spec) {
    return new Transforms(spec, Custody.SIMULATED, 0, D, new Seed(0));
  }

  private void ask() {
    board.begin(new MedianResponseTime(1));
    receiver.begin(true);
    receiver.expect(++step);
  }

  private float[] compute() {
    float[] row = {random.nextInt(10) == 0 ? Float.NaN : random.nextFloat(), random.nextFloat()};
    worker.apply(step, row);
    return row;
  }

  private void piece(float[] row, int offset) {
    ByteBuffer bytes =
        ByteBuffer.allocate(PieceHeader.SIZE + Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bytes.put(new PieceHeader(false, 1, step, offset, 1).toBytes()).putFloat(row[offset]);
    receiver.piece(
        (IncomingPiece<?>)
            new FrameMarshaller<>(ToServer.parser())
                .parse(new ByteArrayInputStream(bytes.array())));
  }

  private void endStep() {
    receiver.take().ifPresent(result -> rows.give(result.proposal()));
  }

  /** A step that ends after so many of the answer's three messages. */
  private void step(int messagesInTime) {
    ask();
    float[] row = compute();
    for (int message = 0; message <= D + 1; message++) {
      if (message == messagesInTime) {
        endStep();
      }
      if (message < D) {
        piece(row, message);
      } else if (message == D) {
        receiver.answered(step, true, 0);
      }
    }
  }

  private void stepWithALostPiece(boolean isLate) {
    ask();
    float[] row = compute();
    if (isLate) {
      endStep();
    }
    piece(row, 1);
    receiver.answered(step, true, 0);
    endStep();
  }

  private float[] momentum() {
    return worker.state().get("momentum");
  }

  private void reconnect(UpdateSpec spec) {
    receiver.lost();

    Map<String, float[]> state = backup.resume();
    worker = newWorker(spec);
    if (!state.isEmpty()) {
      worker.restore(state);
    }
  }

  private void assertReturnsExactly(UpdateSpec spec) {
    float[] expected = momentum();
    reconnect(spec);
    assertArrayEquals(expected, momentum(), "step " + step);
    assertFalse(backup.isOutdated(), "step " + step);
  }

  @Test
  void lateAndNonFiniteRowsKeepTheCopyExact() {
    for (int round = 0; round < 2000; round++) {
      step(random.nextInt(D + 2));
      if (random.nextInt(9) == 0) {
        backup.collect(worker.state());
      }
      if (random.nextInt(9) == 0) {
        assertReturnsExactly(AHEAD);
      }
    }
    assertEquals(1, allocated);
  }

  @Test
  void aProposalCountsOnceIfItsWorkerReturnsBeforeTheStepEnds() {
    for (int round = 0; round < 20; round++) {
      ask();
      float[] row = compute();
      piece(row, 0);
      piece(row, 1);
      receiver.answered(step, true, 0);
      assertReturnsExactly(AHEAD);
      endStep();
    }
    assertReturnsExactly(AHEAD);
  }

  @Test
  void anUnfinishedRowIsUndoneWhenItsWorkerReturns() {
    for (int round = 0; round < 20; round++) {
      step(D + 1);
      float[] expected = momentum();
      ask();
      piece(compute(), 0);
      if (round % 2 == 0) {
        endStep();
      }
      reconnect(AHEAD);
      endStep();
      assertArrayEquals(expected, momentum());
      assertFalse(backup.isOutdated());
    }
  }

  @Test
  void aSavedStateNeverChanges() {
    for (int round = 0; round < 5; round++) {
      step(D + 1);
    }
    float[] saved = backup.state().get("momentum");
    float[] expected = momentum();
    for (int round = 0; round < 5; round++) {
      step(D + 1);
    }
    assertArrayEquals(expected, saved);
  }

  @Test
  void aMissedRowIsReportedUntilTheNextCollection() {
    int inexactReturns = 0;
    for (int round = 0; round < 200; round++) {
      stepWithALostPiece(random.nextBoolean());
      for (int more = 0; more < 8; more++) {
        step(D + 1);
      }
      float[] expected = momentum();
      if (random.nextBoolean()) {
        backup.collect(worker.state());
        assertReturnsExactly(AHEAD);
      } else {
        reconnect(AHEAD);
        inexactReturns += Arrays.equals(expected, momentum()) ? 0 : 1;
        step(D + 1);
        assertTrue(backup.takeReset());
        assertReturnsExactly(AHEAD);
      }
    }
    assertTrue(inexactReturns > 0);
  }

  @Test
  void aWorkerThatKeepsAnotherMomentumGetsWhatItSaved() {
    for (int round = 0; round < 5; round++) {
      step(D + 1);
    }
    backup.collect(Map.of("momentum", new float[] {5, 6}));
    step(D + 1);
    reconnect(AHEAD);
    assertArrayEquals(new float[] {5, 6}, momentum());
    assertTrue(backup.isOutdated());
  }
}
