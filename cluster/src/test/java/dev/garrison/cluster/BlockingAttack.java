package dev.garrison.cluster;

import dev.garrison.attacks.LocalAttack;
import dev.garrison.core.Plugin;
import java.util.concurrent.CountDownLatch;

/** Holds its worker up in the first step until it is released. */
@Plugin(name = "blocking", summary = "waits")
public final class BlockingAttack implements LocalAttack {
  private static CountDownLatch entered = new CountDownLatch(1);
  private static CountDownLatch released = new CountDownLatch(1);
  private static CountDownLatch left = new CountDownLatch(1);

  /** The registry's. */
  public BlockingAttack() {}

  public static void reset() {
    entered = new CountDownLatch(1);
    released = new CountDownLatch(1);
    left = new CountDownLatch(1);
  }

  public static void awaitEntered() throws InterruptedException {
    entered.await();
  }

  public static void release() {
    released.countDown();
  }

  static void awaitLeft() throws InterruptedException {
    left.await();
  }

  @Override
  public boolean tamper(long step, float[] proposal) {
    entered.countDown();
    try {
      released.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    left.countDown();
    return true;
  }
}
