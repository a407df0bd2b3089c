package dev.garrison.cluster;

import com.google.common.collect.Sets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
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
  private final Deque<T> free = new ArrayDeque<>();
  private final Set<T> shared = Sets.newIdentityHashSet();

  /**
   * @param make creates a vector
   */
  public RowBuffers(Supplier<T> make) {
    this.make = make;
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
      free.push(row);
    }
  }

  /** Leaves the unused vectors to the garbage collector. */
  public synchronized void trim() {
    free.clear();
  }
}
