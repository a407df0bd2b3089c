package dev.garrison.cluster.accounts;

import com.google.common.base.Ticker;
import java.time.Duration;

/** A clock that only the test moves. */
public final class ManualClock extends Ticker {
  private long now;

  /** Moves it on. */
  public void advance(Duration time) {
    now += time.toNanos();
  }

  @Override
  public long read() {
    return now;
  }
}
