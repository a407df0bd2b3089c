package dev.garrison.cluster.pools;

/** A site's call, which the pool shares with those who ask for scores. Any thread. */
public interface InboundCall {
  /** Sends all that goes to the site. */
  ModelSender sender();

  /** Whether the server is waiting for an evaluation there. */
  boolean isScoring();
}
