package dev.garrison.runner.outcome;

import dev.garrison.core.files.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Whose data a model came from, if real sites or a cluster's workers with shards own the data. It
 * is the key {@code members} of {@code outcome.json}.
 *
 * @param count the members that counted in at least half of their steps
 * @param total these, and all others that are invited or have shards
 * @param rows the rows that the counted members claim; empty if none says
 * @param lost the names of the members that the run had, and lacked at most steps
 * @param worst the name of the member with the worst score
 * @param worstScores the worst finite scores that any member claims, by their keys
 */
@Json.Hyphenated
public record Members(
    int count,
    int total,
    OptionalLong rows,
    List<String> lost,
    Optional<String> worst,
    Map<String, Double> worstScores) {
  /** The key of {@link #count} in the result line, and the topic of the summary's line. */
  public static final String KEY = "members";

  /** The key of {@link #rows} in the result line. */
  public static final String ROWS = "rows";

  /** The key of the worst score of workers with shards, which have no test rows. */
  public static final String WORST_TRAINING_LOSS = "worst-worker-training-loss";
}
