package dev.garrison.deploy.node;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A node's right to run: it lasts as long as something is heard in time, from a deployer, a job's
 * rank 0 or a parameter server. Any thread; one waits.
 */
public final class Lease {
  private static final Logger LOG = LogManager.getLogger();

  private final String from;
  private final long patienceSeconds;
  private final AtomicBoolean heard = new AtomicBoolean();
  private final CountDownLatch ended = new CountDownLatch(1);

  /**
   * @param from who renews it, for a message
   * @param patience longest silence, in whole seconds
   */
  public Lease(String from, Duration patience) {
    this.from = from;
    this.patienceSeconds = patience.toSeconds();
  }

  /** Notes a sign of life. */
  public void renew() {
    heard.set(true);
  }

  /** Ends the lease at once. */
  public void end() {
    ended.countDown();
  }

  /**
   * Waits until the lease is ended or has run out.
   *
   * @param look called every second; may renew or end the lease
   */
  public void await(Runnable look) throws InterruptedException {
    long silent = 0;
    // Counts loop iterations instead of using a clock: a process that was itself suspended can then
    // still read what was sent in the meantime
    while (!ended.await(1, TimeUnit.SECONDS)) {
      look.run();
      silent = heard.getAndSet(false) ? 0 : silent + 1;
      if (silent >= patienceSeconds) {
        LOG.warn("nothing heard from {} for {} s", from, silent);
        return;
      }
    }
  }
}
