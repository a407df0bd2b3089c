package dev.garrison.aggregators.kernels;

import java.lang.ref.SoftReference;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Scratch that grows with d. It is shared, since each node of a graph has a rule of its own and
 * only a few run at a time. It is freed when memory is short. Any thread.
 */
public final class Spares<T> {
  private final Queue<SoftReference<T>> idle = new ConcurrentLinkedQueue<>();
  private final Supplier<T> create;

  /**
   * @param create called whenever none is idle
   */
  public Spares(Supplier<T> create) {
    this.create = create;
  }

  /** Lends one to the work, which must not keep it. */
  public <R> R lend(Function<T, R> work) {
    T spare = Optional.ofNullable(idle.poll()).map(SoftReference::get).orElseGet(create);
    R result = work.apply(spare);
    idle.offer(new SoftReference<>(spare));
    return result;
  }
}
