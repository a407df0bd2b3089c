package dev.garrison.cluster.accounts;

import com.google.common.base.Ticker;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A clock that only the test moves. */
public final class ManualClock extends Ticker {
  private final AtomicLong now = new AtomicLong();

  /** Moves it on. */
  public void advance(Duration time) {
    now.addAndGet(time.toNanos());
  }

  @Override
  public long read() {
    return now.get();
  }
}
