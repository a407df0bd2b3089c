package dev.garrison.aggregators.gossip;

/**
 * Nodes try out their neighbours' models on their own data before they mix them, and then make
 * their own step. Immutable, any thread.
 */
public non-sealed interface LossMethod extends PeerAlgorithm {
  /** Numbers of the messages that are tried out. */
  int[] candidates(Neighbourhood seen);

  /**
   * Mixes.
   *
   * @param seen what a node hears in a round; not modified
   * @param ownLoss of the node's model on its batch
   * @param candidates of {@link #candidates}
   * @param losses of these messages on the same batch
   * @param out the node's next model but for its own step, length d; none of the rows seen
   */
  void mix(Neighbourhood seen, double ownLoss, int[] candidates, double[] losses, float[] out);

  /** Whether a node also makes its step before it sends its model. */
  default boolean stepsTwice() {
    return false;
  }

  /**
   * Rate of a further step, along the gradient of the node's model on the trial batch; 0 for none.
   */
  default float trialRate() {
    return 0;
  }
}
