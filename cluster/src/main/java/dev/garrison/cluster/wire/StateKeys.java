package dev.garrison.cluster.wire;

/** Names in a worker's state, beside those of its stages. Checkpoints store them too. */
public final class StateKeys {
  /** What a sparse codec has not sent yet. */
  public static final String UNSENT = "unsent";

  /** Begins each name of a local attack, whose number and a slash follow. */
  public static final String ATTACK = "attack";

  private StateKeys() {}
}
