package dev.garrison.cluster.remote;

import com.google.common.collect.Sets;
import dev.garrison.cluster.codec.Payload;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A pool of buffers for proposals. A row can have two owners, so that a {@link WorkerBackup} keeps
 * it beyond its step without a copy. Thread-safe.
 */
final class ReceivedRows {
  private final Supplier<Payload> allocate;
  private final Deque<Payload> free = new ArrayDeque<>();
  private final Set<Payload> shared = Sets.newIdentityHashSet();

  ReceivedRows(Supplier<Payload> allocate) {
    this.allocate = allocate;
  }

  /** Returns a row with arbitrary contents. */
  synchronized Payload take() {
    return free.isEmpty() ? allocate.get() : free.pop();
  }

  /** Adds a second owner, which must give the row back too. Neither owner may modify it. */
  synchronized void share(Payload row) {
    shared.add(row);
  }

  /** Gives a row back. It is reused once it has no owner. */
  synchronized void give(Payload row) {
    if (!shared.remove(row)) {
      free.push(row);
    }
  }

  /** Leaves the unused rows to the garbage collector. */
  synchronized void trim() {
    free.clear();
  }
}
