package dev.garrison.runner.trainers.peers;

import dev.garrison.core.state.TypedStateful;
import java.util.Optional;
import java.util.function.BiConsumer;

/** What nodes send each other at the end of a round, and what they make of it. One thread. */
interface Exchange extends TypedStateful {
  /**
   * Makes one local step of a node. Several nodes at a time.
   *
   * @param model x; changed in place
   * @param gradient g at x
   * @param rate learning rate
   */
  void descend(int node, float[] model, float[] gradient, float rate);

  /** How many vectors a node sends each neighbour in {@link #exchange}. */
  default int messages(long round) {
    return 1;
  }

  /** Whether a node says the same to all neighbours: its model. */
  default boolean saysTheSameToAll() {
    return true;
  }

  /**
   * What a node says to a neighbour in another process, as of its last local step.
   *
   * @param step number of the round, or of the local step
   * @param neighbour its id
   * @param model of the node
   * @param out length d; may be written to
   * @return {@link #length} values, which are valid until the next call
   */
  default float[] say(long step, int node, int neighbour, float[] model, float[] out) {
    return model;
  }

  /**
   * Whether a node has something to say to a neighbour that it has not told it; from then on it has
   * told it.
   */
  default boolean tellsNews(int node, int neighbour) {
    return true;
  }

  /**
   * A node takes in what neighbours in other processes say.
   *
   * @param round its number, from 0; or, for one neighbour, that of the local step
   * @param expected ids of all neighbours, or of the only one
   * @param said by id; null for those that are not heard
   * @param models by node; the node's entry may be replaced by another array
   */
  void hear(long round, int node, int[] expected, float[][] said, float[][] models);

  /** A node has asked a neighbour in another process in vain. */
  default void miss(int node, int neighbour) {}

  /** Drops what a node keeps of neighbours that are gone, so that it is not old at their return. */
  default void forgetAbsent(int node, float[] model) {}

  /**
   * Exchanges.
   *
   * @param round its number, from 0
   * @param models of all nodes after their local steps, null for those of an adversary; a node's
   *     entry may be replaced by another array
   * @param sent the same, but null for nodes that send nothing in this round
   * @param liars what these say; empty if there are none
   */
  void exchange(long round, float[][] models, float[][] sent, Optional<Liars> liars);

  /** The mean of the honest models, if the last {@link #exchange} found it on the way. */
  default Optional<float[]> mean() {
    return Optional.empty();
  }

  /**
   * Two nodes exchange, and nobody else.
   *
   * @param time of the meeting, in units of virtual time
   * @param models as with {@link #exchange}
   * @param sent as with {@link #exchange}
   * @param liars what colluding nodes say; empty if there are none
   */
  void meet(long time, int one, int other, float[][] models, float[][] sent, Optional<Liars> liars);

  /** Number of values in a message, for models of length d. */
  default int length(int dimension) {
    return dimension;
  }

  /** A neighbour's message that would change nothing at a node; not to be written to. */
  default float[] neutral(int node, int neighbour, float[] model) {
    return model;
  }

  /**
   * For a searching attack: works out a node's next model from a whole lie. Unless overridden, the
   * attack learns that its lie is kept as it is.
   *
   * @param speakers ids of all neighbours, or of the only one
   */
  default BiConsumer<float[], float[]> rehearsal(
      long step, int node, int[] speakers, float[][] models, float[][] sent) {
    return (lie, out) -> System.arraycopy(lie, 0, out, 0, out.length);
  }
}
