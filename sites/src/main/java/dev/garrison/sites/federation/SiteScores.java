package dev.garrison.sites.federation;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.gson.JsonObject;
import dev.garrison.cluster.wire.WithheldLoss;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.core.text.UserJson;
import dev.garrison.experiments.Evaluation;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/**
 * What a site claims about one step's model, on its own test examples.
 *
 * @param evaluation its loss may be {@linkplain WithheldLoss withheld}
 * @param metrics further finite scores, whose names are safe in a result line and a file
 */
public record SiteScores(
    long step, Evaluation evaluation, ImmutableSortedMap<String, Double> metrics) {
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
                    .filter(
                        one ->
                            NAME.matcher(one.getKey()).matches() && Double.isFinite(one.getValue()))
                    .sorted(Map.Entry.comparingByKey())
                    .limit(MOST_METRICS)
                    .toList())));
  }

  JsonObject toJson() {
    JsonObject json = new JsonObject();
    json.addProperty("step", step);
    if (Double.isFinite(evaluation.loss())) {
      json.addProperty("loss", evaluation.loss());
    }
    evaluation.accuracy().ifPresent(accuracy -> json.addProperty("accuracy", accuracy));
    JsonObject named = new JsonObject();
    metrics.forEach(named::addProperty);
    json.add("metrics", named);
    return json;
  }

  static SiteScores read(UserJson json) {
    return new SiteScores(
        (long) json.get("step").real(),
        new Evaluation(
            json.find("loss").map(UserJson::real).orElse(Double.NaN),
            json.find("accuracy").stream().mapToDouble(UserJson::real).findAny()),
        ImmutableSortedMap.copyOf(
            Maps.transformValues(json.get("metrics").members(), UserJson::real)));
  }
}
