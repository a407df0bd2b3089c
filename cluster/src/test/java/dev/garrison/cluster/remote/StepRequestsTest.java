package dev.garrison.cluster.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.cluster.RowBuffers;
import dev.garrison.cluster.WorkerTallies;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.codec.Payload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Three nodes with one worker each, and a simulated clock. Proposals have no values. */
class StepRequestsTest {
  private static final long GAP = 10;
  private static final long TIMEOUT = 1000;

  private final WorkerTallies tallies = new WorkerTallies(3);
  private final PendingAnswers board = new PendingAnswers();
  private final List<ProposalReceiver> workers =
      IntStream.range(0, 3).mapToObj(this::worker).toList();
  private final List<Long> askedAt = new ArrayList<>();
  private long now;
  private final StepRequests requests = new StepRequests(board, GAP, TIMEOUT, () -> now);

  private ProposalReceiver worker(int id) {
    RowBuffers<Payload> rows = new RowBuffers<>(() -> new Payload.Floats(new float[1]));
    return new ProposalReceiver(
        id, 0, 0, new Float32(), rows, StateKind.NONE, tallies, board, Optional.empty());
  }

  /** Sends the requests. The clock advances by 1 each time that the sender is about to wait. */
  private void send(IntConsumer afterAsking) {
    List<StepRequests.Request> all = new ArrayList<>();
    for (ProposalReceiver worker : workers) {
      worker.begin(true);
      all.add(
          new StepRequests.Request(
              worker.worker(),
              List.of(worker),
              () -> {
                worker.expect(5);
                askedAt.add(now);
                afterAsking.accept(worker.worker());
                return true;
              }));
    }
    requests.send(all, () -> ++now < 0);
  }

  private void answer(int worker) {
    assertEquals(Optional.empty(), workers.get(worker).answered(5, true, 0));
  }

  @Test
  void silentNodesDoNotDelayTheNextRequest() {
    send(worker -> {});
    assertEquals(List.of(0L, GAP, 2 * GAP), askedAt);
  }

  @Test
  void theNextNodeIsAskedEarlyOnceAllBeforeItHaveAnswered() {
    send(this::answer);
    assertEquals(List.of(0L, 1L, 2L), askedAt);
  }

  @Test
  void eachNodeHasExactlyTheTimeoutFromItsOwnRequest() {
    send(worker -> {});
    answer(1);
    assertEquals(TIMEOUT - 2 * GAP, requests.untilNextDeadline(Long.MAX_VALUE));
    now = TIMEOUT - 1;
    requests.expireOverdue();
    assertFalse(requests.anyExpired());

    now = 2 * GAP + TIMEOUT - 1;
    requests.expireOverdue();
    assertTrue(requests.anyExpired());
    answer(0);
    assertFalse(board.awaitAll(Duration.ZERO));
    answer(2);
    assertTrue(board.awaitAll(Duration.ZERO));

    assertEquals(
        List.of(false, true, true),
        workers.stream().map(worker -> worker.take().isPresent()).toList());
    assertEquals(1, tallies.counts().get(0).late());
  }
}
