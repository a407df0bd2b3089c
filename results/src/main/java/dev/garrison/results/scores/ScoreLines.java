package dev.garrison.results.scores;

import dev.garrison.results.votes.VoteScores;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How scores and their verdict read on the console. */
public final class ScoreLines {
  /** Begins the key of the median of a score that real sites report under a name of their own. */
  public static final String MEDIAN_SITE = "median-site-";

  private ScoreLines() {}

  /** A score of unknown scale, in a few characters. */
  public static String reported(double value) {
    return String.format(Locale.ROOT, "%.4g", value);
  }

  /** The result line's pairs beyond accuracy and loss, with a space before each. */
  public static String pairs(Map<String, Double> scores) {
    Map<String, Metric> keys = new LinkedHashMap<>();
    for (String key :
        List.of(
            VoteScores.ACCURACY,
            VoteScores.WORST_RECALL,
            VoteScores.CEILING,
            VoteScores.EXACT_FLOOR)) {
      keys.put(key, Metric.ACCURACY);
    }
    keys.put(VoteScores.RMSE, Metric.RMSE);
    keys.put(Scorecard.POOLED_ACCURACY, Metric.ACCURACY);
    for (Metric metric : List.of(Metric.ACCURACY, Metric.RMSE)) {
      keys.put(Scorecard.UNSUSPECTED + metric.label(), metric);
    }
    keys.put(Metric.ACCURACY.baselineKey(), Metric.ACCURACY);
    for (Metric metric :
        List.of(
            Metric.BALANCED_ACCURACY,
            Metric.AUC,
            Metric.AVERAGE_PRECISION,
            Metric.RMSE,
            Metric.R2)) {
      keys.put(metric.key(), metric);
    }
    keys.put(Metric.RMSE.baselineKey(), Metric.RMSE);
    keys.put(Metric.ACCURACY.worstSiteKey(), Metric.ACCURACY);
    keys.put(Metric.RMSE.worstSiteKey(), Metric.RMSE);
    return keys.keySet().stream()
            .filter(scores::containsKey)
            .map(key -> " " + key + "=" + keys.get(key).format(scores.get(key)))
            .collect(Collectors.joining())
        + scores.keySet().stream()
            .filter(key -> key.startsWith(MEDIAN_SITE))
            .map(key -> " " + key + "=" + reported(scores.get(key)))
            .collect(Collectors.joining())
        + (scores.getOrDefault(Scores.USELESS, 0.0) > 0 ? " " + Scores.USELESS + "=1" : "");
  }

  /** The keys for a table with fixed columns, beyond accuracy and loss. */
  public static List<String> columns() {
    List<String> keys = new ArrayList<>(List.of(Metric.ACCURACY.baselineKey()));
    for (Metric metric : EnumSet.complementOf(EnumSet.of(Metric.ACCURACY, Metric.LOSS))) {
      keys.add(metric.key());
      keys.add(metric.baselineKey());
    }
    keys.add(Scores.USELESS);
    return keys;
  }

  /** Lines with each score beside its baseline, and the worst site. */
  public static String of(Scorecard card) {
    List<String> lines = new ArrayList<>();
    card.test()
        .filter(scores -> !scores.constant().isEmpty())
        .ifPresent(scores -> lines.add(compared(scores)));
    worstSite(card).ifPresent(text -> lines.add("sites: " + text));
    return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
  }

  private static String compared(Scores scores) {
    return Stream.of(Metric.values())
        .filter(metric -> scores.baseline(metric).isPresent())
        .map(metric ->
            "%s %s (%s)"
                .formatted(
                    metric.label(),
                    metric.format(scores.value(metric).orElseThrow()),
                    metric.format(scores.baseline(metric).orElseThrow())))
        .collect(
            Collectors.joining(
                ", ", "scores (and those of always answering " + scores.constant() + "): ", ""));
  }

  /** The verdict for these reasons; empty if there are none. */
  public static Optional<String> useless(List<String> reasons) {
    return reasons.isEmpty()
        ? Optional.empty()
        : Optional.of("this model is useless: " + String.join(", and ", reasons));
  }

  /** The rehearsed site with the worst accuracy or RMSE. */
  public static Optional<String> worstSite(Scorecard card) {
    Metric metric = card.worstSite(Metric.ACCURACY).isPresent() ? Metric.ACCURACY : Metric.RMSE;
    return card.worstSite(metric)
        .map(site ->
            "the worst site is %s, with an %s of %s on %s test examples"
                    .formatted(
                        site.name(),
                        metric.label(),
                        metric.format(site.scores().value(metric).orElseThrow()),
                        site.scores().examples())
                + site.scores().baseline(metric).stream()
                    .mapToObj(baseline ->
                        "; always answering %s scores %s there"
                            .formatted(site.scores().constant(), metric.format(baseline)))
                    .collect(Collectors.joining()));
  }

  /** What the test scores might hide, a clause each. */
  public static List<String> doubts(Scorecard card) {
    return card.unsuspected().or(card::test).map(Scores::doubts).orElse(List.of());
  }
}
