package dev.garrison.attacks;

/**
 * What colluding nodes tell a neighbour where there is no server: each neighbour may hear something
 * else. The adversary knows all honest models, the graph and the algorithm.
 *
 * <p>Constructor parameters provided: {@link dev.garrison.core.Seed}. One call at a time.
 */
public non-sealed interface NeighbourhoodAttack extends Attack {
  /**
   * Writes what all Byzantine neighbours of a node send it.
   *
   * @param view what the adversary sees; nothing in it may be modified
   * @param message length d; every element is written
   */
  void forge(PeerView view, float[] message);

  /**
   * Whether each Byzantine neighbour of a node has a message of its own, from {@link
   * #forge(PeerView, int, float[])}.
   */
  default boolean variesBySpeaker() {
    return false;
  }

  /** Writes what the Byzantine neighbour with the id {@code speaker} sends. */
  default void forge(PeerView view, int speaker, float[] message) {
    forge(view, message);
  }
}
