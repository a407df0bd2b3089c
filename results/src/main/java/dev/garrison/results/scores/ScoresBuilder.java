package dev.garrison.results.scores;

import dev.garrison.experiments.Evaluation;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gathers the scores that an evaluation defines, each with its baseline. One thread. */
final class ScoresBuilder {
  private final long examples;
  private final Map<String, Double> values = new LinkedHashMap<>();
  private List<ClassScores.Score> classes = List.of();
  private String constant = "";

  ScoresBuilder(long examples) {
    this.examples = examples;
  }

  ScoresBuilder evaluation(Evaluation evaluation) {
    evaluation.accuracy().ifPresent(accuracy -> values.put(Metric.ACCURACY.key(), accuracy));
    values.put(Metric.LOSS.key(), evaluation.loss());
    return this;
  }

  void put(Metric metric, double value, double baseline) {
    values.put(metric.key(), value);
    values.put(metric.baselineKey(), baseline);
  }

  void constant(String answer) {
    constant = answer;
  }

  /** Compares the accuracy with always answering the commonest class. */
  void commonest(ClassShares shares, List<String> names) {
    shares
        .commonest()
        .ifPresent(k -> {
          constant = Verdict.quoted(names.get(k));
          values.put(Metric.ACCURACY.baselineKey(), shares.share(k));
        });
  }

  /** Adds all that follows from the counts per class. */
  void classes(List<ClassScores.Score> counts) {
    classes = counts;
    values.putIfAbsent(
        Metric.ACCURACY.key(),
        (double) counts.stream().mapToLong(ClassScores.Score::correct).sum() / examples);
    commonest(
        new ClassShares(counts.stream().mapToLong(ClassScores.Score::examples).toArray()),
        counts.stream().map(ClassScores.Score::name).toList());
    DoubleSummaryStatistics recalls =
        counts.stream()
            .filter(one -> one.examples() > 0)
            .mapToDouble(ClassScores.Score::recall)
            .summaryStatistics();
    put(Metric.BALANCED_ACCURACY, recalls.getAverage(), 1.0 / recalls.getCount());
    put(Metric.WORST_RECALL, recalls.getMin(), recalls.getCount() == 1 ? 1 : 0);
  }

  Scores build() {
    return build(Diagnostics.NONE);
  }

  Scores build(Diagnostics diagnostics) {
    return new Scores(examples, constant, values, classes, diagnostics);
  }
}
