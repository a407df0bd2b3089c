package dev.garrison.attacks;

import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.Optional;

/**
 * What a {@link SeparationSearch} has learnt of a defence: how far apart the forged rows should be.
 * Not thread-safe.
 */
final class LearntSeparation implements TypedStateful {
  /** The name in a checkpoint, beside those of the attack's own state. */
  static final String NAME = "known-defence/separation";

  /** A review costs five searches, so this adds a fifth to the trials. */
  private static final int SEARCHES_PER_REVIEW = 25;

  private record Review(float separation, int searchesLeft) {}

  private float separation;
  private int searchesLeft;
  private boolean reviewed;

  /** Returns the separation that won the last review; 0 for equal rows. */
  float separation() {
    return separation;
  }

  /** Returns whether the next search has to try all separations. */
  boolean needsReview() {
    return searchesLeft == 0;
  }

  /** Records the winner of a review. */
  void learn(float winner) {
    separation = winner;
    searchesLeft = SEARCHES_PER_REVIEW - 1;
    reviewed = true;
  }

  /** Counts a search that relied on the last review. */
  void countSearch() {
    searchesLeft--;
  }

  @Override
  public State save() {
    return reviewed
        ? new State().putValue(NAME, new Review(separation, searchesLeft))
        : new State();
  }

  @Override
  public void load(State state) {
    Optional<Review> review = state.find(NAME, Review.class);
    reviewed = review.isPresent();
    separation = review.map(Review::separation).orElse(0f);
    searchesLeft = review.map(Review::searchesLeft).orElse(0);
  }
}
