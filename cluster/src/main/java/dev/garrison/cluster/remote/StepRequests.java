package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Sends a step's requests with a gap between one node and the next. Each node has the whole timeout
 * from its own request, so its place in the order does not decide whether it is counted. Only the
 * training loop calls it.
 */
final class StepRequests {
  /**
   * The request to one node.
   *
   * @param node identifies the node from step to step
   * @param workers those that are asked there; at least one
   * @param send sends the request, and returns false if the node cannot take it
   */
  record Request(int node, List<ProposalReceiver> workers, BooleanSupplier send) {
    /** Returns the timer of the worker that took longest. */
    ResponseTimer slowest() {
      return workers.stream()
          .map(ProposalReceiver::timer)
          .max(Comparator.comparingLong(ResponseTimer::elapsed))
          .orElseThrow();
    }
  }

  private record Sent(Request request, long deadline) {}

  private final PendingAnswers board;
  private final long gap;
  private final long timeout;
  private final LongSupplier clock;
  private final long start;
  private final List<Sent> sent = new ArrayList<>();
  private boolean anyExpired;

  /**
   * Starts a step. All times are in nanoseconds.
   *
   * @param gap 0 to ask all nodes at once, which gives them one common deadline
   */
  StepRequests(PendingAnswers board, long gap, long timeout, LongSupplier clock) {
    this.board = board;
    this.gap = gap;
    this.timeout = timeout;
    this.clock = clock;
    this.start = clock.getAsLong();
  }

  /** Returns an instance for a wait in which no node has a deadline of its own. */
  static StepRequests none(PendingAnswers board) {
    return new StepRequests(board, 0, 0, System::nanoTime);
  }

  /** Asks each node at its time, or earlier if all nodes before it have answered. */
  void send(List<Request> requests, BooleanSupplier stopAsked) {
    long due = start;
    for (Request request : requests) {
      awaitTurn(due, stopAsked);
      if (request.send().getAsBoolean()) {
        sent.add(new Sent(request, clock.getAsLong() + timeout));
        due += gap;
      }
    }
  }

  private void awaitTurn(long due, BooleanSupplier stopAsked) {
    boolean allAnswered = false;
    while (!allAnswered && due - clock.getAsLong() > 0 && !stopAsked.getAsBoolean()) {
      long left = Math.min(Readiness.GLANCE.toNanos(), due - clock.getAsLong());
      allAnswered = board.awaitAll(Duration.ofNanos(left));
    }
  }

  /** Returns the time until the next node's deadline, but at most {@code limit}. */
  long untilNextDeadline(long limit) {
    if (gap == 0) {
      return limit;
    }
    long now = clock.getAsLong();
    return sent.stream()
        .mapToLong(request -> request.deadline() - now)
        .filter(left -> left > 0)
        .reduce(limit, Math::min);
  }

  /** Stops waiting for the nodes whose deadline has passed, while later nodes still have time. */
  void expireOverdue() {
    if (gap == 0) {
      return;
    }
    long now = clock.getAsLong();
    for (Sent asked : sent) {
      if (now - asked.deadline() >= 0) {
        for (ProposalReceiver worker : asked.request().workers()) {
          anyExpired |= worker.expire();
        }
      }
    }
  }

  boolean anyExpired() {
    return anyExpired;
  }

  /** Returns where the time went for each node that has answered. */
  Map<Integer, ResponseTimer.Split> splits() {
    Map<Integer, ResponseTimer.Split> splits = new HashMap<>();
    for (Sent asked : sent) {
      Request request = asked.request();
      request.slowest().split().ifPresent(split -> splits.put(request.node(), split));
    }
    return splits;
  }

  /** Returns the nanoseconds since the step began. */
  long elapsed() {
    return clock.getAsLong() - start;
  }

  /** Returns the step's times until now. */
  StepTiming timing() {
    ImmutableMap.Builder<Integer, Long> responses = ImmutableMap.builder();
    for (Sent asked : sent) {
      responses.put(asked.request().node(), asked.request().slowest().elapsed());
    }
    return new StepTiming(gap, responses.buildOrThrow(), elapsed());
  }
}
