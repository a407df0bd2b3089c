package dev.garrison.cluster.peers;

import java.util.concurrent.TimeUnit;

/** Wakes the training loop when something has happened. Any thread. */
final class News {
  private boolean came;

  synchronized void came() {
    came = true;
    notifyAll();
  }

  /** Waits for something that has happened since the last call; returns whether it came in time. */
  synchronized boolean await(long nanos) {
    long end = System.nanoTime() + nanos;
    try {
      for (long left = nanos; !came && left > 0; left = end - System.nanoTime()) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    boolean now = came;
    came = false;
    return now;
  }
}
