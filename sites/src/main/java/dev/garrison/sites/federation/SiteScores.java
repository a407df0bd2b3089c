package dev.garrison.sites.federation;

import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.cluster.WithheldLoss;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.core.files.Json;
import dev.garrison.experiments.Evaluation;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * What a site claims about one step's model, on its own test examples.
 *
 * @param evaluation its loss may be {@linkplain WithheldLoss withheld}
 * @param metrics further finite scores, whose names are safe in a result line and a file
 */
public record SiteScores(
    long step, @Json.Inline Evaluation evaluation, SortedMap<String, Double> metrics) {
  /** The most named scores of one site. */
  public static final int MOST_METRICS = 16;

  private static final Pattern NAME =
      Pattern.compile("(?!(?:loss|accuracy)$)[A-Za-z][A-Za-z0-9_./@-]{0,39}");

  /** The valid part of a message; empty if it has no scores, or an impossible accuracy. */
  public static Optional<SiteScores> of(Evaluated claim) {
    if (!claim.getProblem().isEmpty() || !(claim.getAccuracy() >= 0 && claim.getAccuracy() <= 1)) {
      return Optional.empty();
    }
    return Optional.of(
        new SiteScores(
            claim.getStep(),
            new Evaluation(
                claim.getLossWithheld() ? WithheldLoss.DOUBLE : claim.getLoss(),
                claim.hasAccuracy()
                    ? OptionalDouble.of(claim.getAccuracy())
                    : OptionalDouble.empty()),
            ImmutableSortedMap.copyOf(
                claim.getMetricsMap().entrySet().stream()
                    .filter(one ->
                        NAME.matcher(one.getKey()).matches() && Double.isFinite(one.getValue()))
                    .sorted(Map.Entry.comparingByKey())
                    .limit(MOST_METRICS)
                    .toList())));
  }
}
