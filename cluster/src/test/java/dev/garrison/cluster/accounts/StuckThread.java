package dev.garrison.cluster.accounts;

import java.util.concurrent.ScheduledThreadPoolExecutor;

/** An executor that never gets to its tasks. A {@link ServerClock} that watches it stands still. */
public final class StuckThread extends ScheduledThreadPoolExecutor {
  /** Creates an executor without a thread. */
  public StuckThread() {
    super(0, _ -> null);
  }
}
