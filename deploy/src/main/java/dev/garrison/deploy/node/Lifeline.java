package dev.garrison.deploy.node;

import dev.garrison.core.process.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Detects the end of the deployer from a stream to which it writes regularly. The deployer counts
 * as gone when the stream ends, or after a long silence, since a connection can be lost without
 * notice.
 */
final class Lifeline {
  private static final Logger LOG = LogManager.getLogger();

  private final InputStream stream;
  private final Lease lease;

  /**
   * @param patience longest silence, in whole seconds
   */
  Lifeline(InputStream stream, Duration patience) {
    this.stream = stream;
    this.lease = new Lease("the deployer", patience);
  }

  /** Waits until the deployer is gone. Called once. */
  void await() throws InterruptedException {
    Daemons.start("lifeline", this::read);
    lease.await(() -> {});
  }

  private void read() {
    byte[] bytes = new byte[1024];
    try {
      while (stream.read(bytes) >= 0) {
        lease.renew();
      }
    } catch (IOException e) {
      LOG.debug("the lifeline broke", e);
    } finally {
      lease.end();
    }
  }
}
