package dev.garrison.tools.predict;

import dev.garrison.core.text.Escape;
import dev.garrison.data.output.OutputColumn;
import dev.garrison.data.tables.LabelVisitor;
import dev.garrison.data.tables.reading.ClassNames;
import dev.garrison.experiments.Evaluation;
import dev.garrison.results.scores.Metric;
import dev.garrison.results.scores.ScoreLines;
import dev.garrison.results.votes.BoundedMedian;
import dev.garrison.results.votes.Plurality;
import dev.garrison.results.votes.VoteScores;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Turns each example's votes into cells of the output, and keeps the totals. One thread. */
final class VoteTable {
  private final VoteRequest request;
  private final List<String> classes;
  private final VoteScores scores;
  private long rows;
  private long certified;
  private long unknownLabels;

  VoteTable(VoteRequest request, CommonTask task) {
    this.request = request;
    classes = task.classes().names();
    scores = new VoteScores(task.schema().label(), request.models(), request.f());
  }

  List<OutputColumn> header() {
    return classes.isEmpty()
        ? Stream.of("prediction", "low", "high")
            .map(name -> new OutputColumn(name, OutputColumn.Type.DOUBLE))
            .toList()
        : List.of(
            new OutputColumn("prediction", OutputColumn.Type.TEXT),
            new OutputColumn("lead", OutputColumn.Type.LONG),
            new OutputColumn("certified", OutputColumn.Type.BOOLEAN));
  }

  /** Counts one example, whose label is given as to a {@link LabelVisitor}. */
  List<String> cells(double[] votes, double label, String labelText) {
    rows++;
    if (classes.isEmpty()) {
      BoundedMedian vote = BoundedMedian.of(votes, request.f());
      if (!Double.isNaN(label)) {
        scores.add(vote, label);
      }
      return List.of(
          answer(number(vote.median()), vote.isCertified()),
          number(vote.low()),
          number(vote.high()));
    }
    Plurality vote = new Plurality(votes, classes.size());
    if (!Double.isNaN(label)) {
      scores.add(vote, (int) label);
    } else if (!ClassNames.isMissing(labelText)) {
      scores.addUnknown(labelText);
      unknownLabels++;
    }
    boolean isCertified = vote.isCertified(request.f());
    return List.of(
        answer(vote.cast() == 0 ? "" : classes.get(vote.winner()), isCertified),
        Integer.toString(vote.lead()),
        Boolean.toString(isCertified));
  }

  private String answer(String text, boolean isCertified) {
    certified += isCertified ? 1 : 0;
    return isCertified || request.uncertified() ? text : "";
  }

  /** With all its digits, since rounding could move a bound inwards. */
  private static String number(double value) {
    return Double.isNaN(value) ? "" : Double.toString(value);
  }

  /** How many answers are certified, and the scores if the input has labels; a line each. */
  List<String> summary() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%d of %d answers are certified, with %d models and f = %d%s%s"
            .formatted(
                certified,
                rows,
                request.models(),
                request.f(),
                request.condition().map(text -> ", but only if in training " + text).orElse(""),
                certified == rows || request.uncertified()
                    ? ""
                    : "; the others are left empty, unless you give --uncertified"));
    if (!classes.isEmpty()) {
      lines.add("the vote's classes are " + VoteClasses.quoted(classes));
    }
    if (scores.examples() == 0) {
      return lines;
    }
    if (scores.examples() < rows) {
      lines.add(
          "the scores leave out %d examples whose label is missing%s"
              .formatted(rows - scores.examples(), classes.isEmpty() ? " or no number" : ""));
    }
    Evaluation plain = scores.evaluation();
    if (classes.isEmpty()) {
      lines.add(
          "result: rmse="
              + Metric.RMSE.format(Math.sqrt(plain.loss()))
              + ScoreLines.pairs(scores.certified()));
    } else {
      if (unknownLabels > 0) {
        lines.add(
            "%d examples have a class that the vote lacks, and count as wrong"
                .formatted(unknownLabels));
      }
      if (!scores.certified().containsKey(VoteScores.EXACT_FLOOR)) {
        lines.add(
            "the exact floor is left out, since there are over %d sets of f models; it is at least the certified accuracy"
                .formatted(VoteScores.MAX_LIAR_SETS));
      }
      lines.add(
          "the class with the least certified accuracy is \"%s\""
              .formatted(Escape.excerpt(scores.worstClass())));
      lines.add(
          "result: accuracy="
              + Metric.ACCURACY.format(plain.accuracy().orElseThrow())
              + ScoreLines.pairs(scores.certified()));
    }
    return lines;
  }
}
