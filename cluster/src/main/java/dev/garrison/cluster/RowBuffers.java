package dev.garrison.cluster;

import com.google.common.collect.Sets;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.codec.Payload;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A pool of vectors of length d. A proposal takes one, and it returns to the pool when the {@link
 * StepResults} are closed. The pool grows to the number in use at once; after that, nothing is
 * allocated. Any thread.
 *
 * @param <T> the type of a vector
 */
public final class RowBuffers<T> {
  private final Supplier<T> make;
  private final Consumer<T> release;
  private final Deque<T> free = new ArrayDeque<>();
  private final Set<T> shared = Sets.newIdentityHashSet();

  /**
   * @param make creates a vector
   */
  public RowBuffers(Supplier<T> make) {
    this(make, _ -> {});
  }

  private RowBuffers(Supplier<T> make, Consumer<T> release) {
    this.make = make;
    this.release = release;
  }

  /** Proposals as a codec has them, or rows of a device, which take no memory while unused. */
  public static RowBuffers<Payload> ofProposals(RowSpace space, Codec codec, int length) {
    if (space.isHeap()) {
      return new RowBuffers<>(() -> codec.payload(length));
    }
    return new RowBuffers<>(
        () -> new Payload.Resident(space.take(length)), unused -> space.give(unused.handle()));
  }

  /** Arrays of floats. */
  public static RowBuffers<float[]> ofFloats(int dimension) {
    return new RowBuffers<>(() -> new float[dimension]);
  }

  /** Takes a vector, with arbitrary contents, from the pool. */
  public synchronized T take() {
    T row = free.poll();
    return row == null ? make.get() : row;
  }

  /** Adds a second owner, which must give the vector back too. Neither owner may modify it. */
  public synchronized void share(T row) {
    shared.add(row);
  }

  /** Gives a vector back; the caller must no longer use it. It is reused once it has no owner. */
  public synchronized void give(T row) {
    if (shared.isEmpty() || !shared.remove(row)) {
      release.accept(row);
      free.push(row);
    }
  }

  /** Leaves the unused vectors to the garbage collector. */
  public synchronized void trim() {
    free.clear();
  }
}
