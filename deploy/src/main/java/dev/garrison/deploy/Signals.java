package dev.garrison.deploy;

import dev.garrison.runner.process.EndSignals;
import java.util.concurrent.CompletableFuture;

/**
 * Handles signals. SIGINT, SIGTERM and SIGHUP ask to take the cluster down; a second one ends this
 * process at once, after which the nodes end by themselves. SIGUSR1 and SIGUSR2 are ignored: with
 * them, batch systems warn all processes of a job that its time is nearly over, and the runs still
 * need the cluster to save their state. Any thread.
 */
final class Signals {
  private final CompletableFuture<Integer> asked = new CompletableFuture<>();

  /** Handles the signals of this process from now on. */
  static Signals install() {
    Signals signals = new Signals();
    EndSignals.handle(signals.asked::complete);
    EndSignals.ignoreWarnings();
    return signals;
  }

  /** Completes when a signal asks to take the cluster down, with 128 plus its number. */
  CompletableFuture<Integer> asked() {
    return asked;
  }
}
