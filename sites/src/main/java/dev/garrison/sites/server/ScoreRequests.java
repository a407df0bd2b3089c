package dev.garrison.sites.server;

import dev.garrison.cluster.pools.ModelSender;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.experiments.Parameters;
import dev.garrison.sites.federation.SiteScores;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The evaluations that one site is to make. It gets one at a time, so it cannot make the server
 * queue models without a limit. Any thread.
 */
final class ScoreRequests {
  /** One evaluation; the answer is empty if the site has no scores, or is gone. */
  record Request(
      long step,
      Parameters model,
      boolean validation,
      CompletableFuture<Optional<SiteScores>> answer) {}

  private final ModelSender sender;
  private final Consumer<String> disconnect;
  private final Deque<Request> queued = new ArrayDeque<>();
  private Consumer<SiteScores> listener = scores -> {};

  /** Null before the first. */
  private Request lastSent;

  private volatile boolean awaited;
  private boolean closed;

  ScoreRequests(ModelSender sender, Consumer<String> disconnect) {
    this.sender = sender;
    this.disconnect = disconnect;
  }

  /** Has all test scores reported, also late ones. */
  synchronized void reportTo(Consumer<SiteScores> listener) {
    this.listener = listener;
  }

  /** Adds a request. The model must stay open until it is answered or {@link #abandon}ed. */
  synchronized Request add(long step, Parameters model, boolean validation) {
    Request request = new Request(step, model, validation, new CompletableFuture<>());
    if (closed) {
      request.answer().complete(Optional.empty());
    } else {
      queued.add(request);
      sendNext();
    }
    return request;
  }

  private void sendNext() {
    if (owes() || queued.isEmpty()) {
      return;
    }
    if (!sender.areEvaluationsSent()) {
      disconnect.accept("has scored a model that it did not take");
      return;
    }
    lastSent = queued.remove();
    awaited = true;
    sender.askEvaluation(lastSent.step(), lastSent.model(), lastSent.validation());
  }

  private boolean owes() {
    return lastSent != null && !lastSent.answer().isDone();
  }

  /** Takes an answer; returns false if it was not asked for. */
  synchronized boolean answered(Evaluated claim) {
    if (!owes() || lastSent.step() != claim.getStep()) {
      return false;
    }
    Optional<SiteScores> scores = SiteScores.of(claim);
    if (!lastSent.validation()) {
      scores.ifPresent(listener);
    }
    awaited = false;
    lastSent.answer().complete(scores);
    sendNext();
    return true;
  }

  /** The server no longer waits for a request, so it excuses no other delay. */
  synchronized void abandon(Request request) {
    queued.remove(request);
    if (request.equals(lastSent)) {
      awaited = false;
    }
  }

  boolean isAwaited() {
    return awaited;
  }

  /** Whether the site still owes scores that the server has stopped waiting for. */
  synchronized boolean isOverdue() {
    return owes() && !awaited;
  }

  synchronized void close() {
    closed = true;
    awaited = false;
    Stream.concat(Stream.ofNullable(lastSent), queued.stream())
        .forEach(request -> request.answer().complete(Optional.empty()));
    queued.clear();
  }
}
