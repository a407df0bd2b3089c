package dev.garrison.results.suspects;

import dev.garrison.results.scores.SiteComparison;
import dev.garrison.sites.federation.Tenure;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Finds the sites that the model serves much worse than the median site.
 *
 * <p>Such a site has 10 times the median loss, or an accuracy that is lower by 20 points and three
 * standard errors. Many sites or few test rows raise these limits.
 */
final class ScoreEvidence {
  /** About three standard errors of an accuracy on 50 examples. */
  private static final double ACCURACY_GAP = 0.2;

  private static final double STANDARD_ERRORS = 3;

  private final List<Participant> current;
  private final double accuracy;
  private final double loss;

  /** Scores of an earlier model than the latest are not compared. */
  ScoreEvidence(List<Participant> sites, ToLongFunction<Participant> examples) {
    long latest = latestStep(sites);
    current =
        sites.stream().filter(site -> site.scores().isPresent() && step(site) == latest).toList();
    accuracy = SiteComparison.median(current, ScoreEvidence::accuracy, examples);
    loss = SiteComparison.median(current, ScoreEvidence::loss, examples);
  }

  /** The step of the latest scores that a real site has reported. */
  static long latestStep(List<Participant> sites) {
    return sites.stream().mapToLong(ScoreEvidence::step).max().orElse(0);
  }

  /** Allows for chance among few test examples; their number is 0 if it is unknown. */
  Optional<Finding> about(Participant site, long examples) {
    if (!current.contains(site)) {
      return Optional.empty();
    }
    double between = (accuracy + accuracy(site)) / 2;
    double error = examples > 0 ? Math.sqrt(between * (1 - between) / (double) examples) : 0;
    // Among many sites, one is far off by chance
    double errors = Math.max(STANDARD_ERRORS, Math.sqrt(2 * StrictMath.log(10.0 * current.size())));
    if (accuracy(site) <= accuracy - Math.max(ACCURACY_GAP, errors * error)) {
      return finding("accuracy", accuracy(site), accuracy);
    }
    return SiteComparison.isFarAbove(loss(site), loss, examples)
        ? finding("loss", loss(site), loss)
        : Optional.empty();
  }

  /** A sentence on the site with the least accuracy, or else the greatest loss. */
  Optional<String> worst() {
    return current.stream()
        .filter(site -> !Double.isNaN(accuracy(site)))
        .min(Comparator.comparingDouble(ScoreEvidence::accuracy))
        .map(site ->
            site.name() + ", which reports an accuracy of " + Finding.number(accuracy(site)))
        .or(() ->
            current.stream()
                .filter(site -> !Double.isNaN(loss(site)))
                .max(Comparator.comparingDouble(ScoreEvidence::loss))
                .map(site ->
                    site.name() + ", which reports a loss of " + Finding.number(loss(site))))
        .map(text -> "The worst site is " + text + ".");
  }

  private static Optional<Finding> finding(String score, double own, double usual) {
    return Optional.of(
        new Finding(
            Concern.UNUSUAL,
            "the model's %s on its data is %s (median site: %s)"
                .formatted(score, Finding.number(own), Finding.number(usual))));
  }

  private static long step(Participant site) {
    return site.tenure().flatMap(Tenure::scores).map(Tenure.Scores::step).orElse(0L);
  }

  private static double accuracy(Participant site) {
    return site.scores().orElseThrow().accuracy().orElse(Double.NaN);
  }

  private static double loss(Participant site) {
    return site.scores().orElseThrow().loss();
  }
}
