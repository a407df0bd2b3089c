package dev.garrison.results.votes;

import dev.garrison.core.UserException;
import dev.garrison.experiments.schema.Label;
import java.util.Optional;

/** How many models a vote needs. */
public final class VoteSize {
  private VoteSize() {}

  /**
   * Returns a warning if f liars could withhold every certificate.
   *
   * @throws UserException if they would hold half of the votes
   */
  public static Optional<String> check(int models, int f, Label label) {
    require(models, f);
    // A median's bounds lie f places from the middle, and one further for each missing value
    long enough = (label instanceof Label.Classes ? 3L : 4L) * f + 1;
    return models < enough
        ? Optional.of(
            "with %d models and f = %d, liars can withhold certificates even where all honest models agree; %d models prevent that"
                .formatted(models, f, enough))
        : Optional.empty();
  }

  /** Refuses a vote in which f liars would hold half of the votes. */
  public static void require(int models, int f) {
    if (models <= 2L * f) {
      throw UserException.option(
              "f",
              f,
              "a vote needs at least %d models, got %d; give more, or a smaller f"
                  .formatted(2L * f + 1, models))
          // Tells a sweep that the values do not go together
          .because(new IllegalArgumentException("needs n > 2f"));
    }
  }
}
