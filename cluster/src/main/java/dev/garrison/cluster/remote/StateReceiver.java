package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.VectorIntake;
import dev.garrison.cluster.wire.proto.StateSent;
import dev.garrison.cluster.wire.proto.StateVector;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * Receives the state of a node's workers, one vector after the other. The first fault ends it. One
 * thread reads; any thread waits.
 */
final class StateReceiver {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_./-]{1,200}");
  private static final Optional<String> FINE = Optional.empty();

  private final long request;
  private final int channel;
  private final Map<Integer, StateLimit> left;
  private final Map<String, float[]> vectors = new HashMap<>();
  private final CompletableFuture<Optional<Map<String, float[]>>> result =
      new CompletableFuture<>();
  private final AtomicLong bytes = new AtomicLong();
  private String name;
  private VectorIntake current;

  /**
   * @param request its number
   * @param channel of the values
   * @param limits of each worker that is asked
   */
  StateReceiver(long request, int channel, ImmutableMap<Integer, StateLimit> limits) {
    this.request = request;
    this.channel = channel;
    this.left = new HashMap<>(limits);
  }

  /** All vectors, by {@code workerN/name}; empty if the transfer failed. */
  CompletableFuture<Optional<Map<String, float[]>>> result() {
    return result;
  }

  /** The bytes of the values that have arrived. */
  long bytes() {
    return bytes.get();
  }

  /** Ends the transfer as failed. */
  void fail() {
    result.complete(Optional.empty());
  }

  /** Starts a vector; returns the fault, if any. */
  Optional<String> vector(StateVector vector) {
    StateLimit allowed = left.get(vector.getWorker());
    long length = vector.getLength();
    if (isOver() || current != null) {
      return failed("a memory out of turn");
    }
    if (allowed == null || vector.getChannel() != channel) {
      return failed("a memory of worker " + Integer.toUnsignedString(vector.getWorker()));
    }
    if (!NAME.matcher(vector.getName()).matches()) {
      return failed("a memory without a proper name");
    }
    Optional<String> objection = allowed.objection(vector.getName(), length);
    if (objection.isPresent()) {
      return failed(objection.get());
    }
    name = "worker" + vector.getWorker() + "/" + vector.getName();
    if (vectors.containsKey(name)) {
      return failed("the same memory twice");
    }
    left.put(vector.getWorker(), allowed.after(vector.getName(), length));
    current = new VectorIntake((int) length);
    finishCurrent();
    return FINE;
  }

  /** Adds values to the current vector; returns the fault, if any. */
  Optional<String> piece(IncomingPiece<?> piece) {
    if (isOver() || current == null || piece.header().step() != request || !current.accept(piece)) {
      return failed("values of a memory out of turn");
    }
    bytes.addAndGet((long) Float.BYTES * piece.header().count());
    finishCurrent();
    return FINE;
  }

  /** Ends the transfer; returns the fault, if any. */
  Optional<String> sent(StateSent sent) {
    if (isOver() || current != null || sent.getRequest() != request) {
      return failed("the end of a memory out of turn");
    }
    result.complete(Optional.of(vectors));
    return FINE;
  }

  private boolean isOver() {
    return result.isDone();
  }

  private void finishCurrent() {
    if (current.isWhole()) {
      vectors.put(name, current.values());
      current = null;
    }
  }

  private Optional<String> failed(String problem) {
    fail();
    return Optional.of(problem);
  }
}
