package dev.garrison.experiments.graphs;

import org.tensorflow.types.TInt32;

/**
 * Keeps the tensors that Java creates out of TensorFlow's memory pool. Thread-safe.
 *
 * <p>The pool, which {@code TF_CPU_ALLOCATOR_USE_BFC} turns on, gives an empty tensor a null
 * address, and TensorFlow Java throws on that. TensorFlow chooses the allocator once, at the first
 * tensor, and takes the pool only if a session or a server has been opened by then.
 */
public final class TensorAllocator {
  private TensorAllocator() {}

  /** Makes TensorFlow choose. Call this before opening a session or a server. */
  public static void initialize() {
    TInt32.scalarOf(0).close();
  }
}
