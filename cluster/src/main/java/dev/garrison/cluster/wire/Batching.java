package dev.garrison.cluster.wire;

/** A call that can send several frames in one write, which costs less than a write for each. */
public interface Batching {
  /** Runs a task that sends frames. They may wait until it returns, so it must not block. */
  void batch(Runnable sends);
}
