package dev.garrison.cluster.remote;

/** Times a worker's latest request, from when it was sent until its answer. Thread-safe. */
final class ResponseTimer {
  private long askedAt;
  private long answeredAt;
  private boolean running;

  synchronized void start() {
    askedAt = System.nanoTime();
    running = true;
  }

  synchronized void stop() {
    answeredAt = System.nanoTime();
    running = false;
  }

  /** Returns the nanoseconds until the answer, or until now if there was none. */
  synchronized long elapsed() {
    return (running ? System.nanoTime() : answeredAt) - askedAt;
  }
}
