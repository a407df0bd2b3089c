package dev.garrison.testing;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import sun.misc.Signal;
import sun.misc.SignalHandler;

/** Signals that processes started from here ignore: under nohup, or in a shell's background. */
public final class IgnoredSignals {
  private IgnoredSignals() {}

  /**
   * Skips the test if a signal is one of them.
   *
   * @param name like HUP
   */
  public static void assumeNot(String name) {
    Signal signal = new Signal(name);
    SignalHandler before = Signal.handle(signal, SignalHandler.SIG_DFL);
    Signal.handle(signal, before);
    assumeFalse(before.equals(SignalHandler.SIG_IGN), "SIG" + name + " is ignored here");
  }
}
