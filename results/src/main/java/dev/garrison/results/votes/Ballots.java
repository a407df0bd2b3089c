package dev.garrison.results.votes;

import dev.garrison.core.Batch;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.schema.Label;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * The votes of an ensemble's models on labelled examples. Immutable.
 *
 * @param votes by example and model
 */
@SuppressWarnings("ArrayRecordComponent")
public record Ballots(double[][] votes, Dataset examples, Label label, int models, int f) {

  /**
   * A model's vote by its outputs from an index on: a class's number, a value in the label's units,
   * or NaN if an output is not finite.
   */
  public static double vote(Label label, float[] outputs, int from) {
    int end = from + (label instanceof Label.Classes classes ? classes.names().size() : 1);
    int best = from;
    for (int k = from; k < end; k++) {
      if (!Float.isFinite(outputs[k])) {
        return Double.NaN;
      }
      best = outputs[k] > outputs[best] ? k : best;
    }
    return label instanceof Label.Value value ? value.scaling().invert(outputs[from]) : best - from;
  }

  /**
   * Scores the vote.
   *
   * @param listener gets each example's target without its inputs, and the logarithms of the
   *     classes' shares of the votes, or the scaled median
   */
  public VoteScores score(Replica.OutputListener listener) {
    VoteScores scores = new VoteScores(label, models, f);
    Batch example = new Batch(examples.shape(), 1);
    float[] outputs = new float[Math.max(1, examples.shape().classes())];
    for (int index = 0; index < votes.length; index++) {
      float target = examples.target(index);
      if (label instanceof Label.Value value) {
        BoundedMedian vote = BoundedMedian.of(votes[index], f);
        scores.add(vote, value.scaling().invert(target));
        outputs[0] = value.scaling().apply(vote.median());
      } else {
        Plurality vote = new Plurality(votes[index], outputs.length);
        scores.add(vote, (int) target);
        for (int k = 0; k < outputs.length; k++) {
          outputs[k] = (float) StrictMath.log(vote.share(k));
        }
      }
      example.targets()[0] = target;
      listener.accept(example, outputs);
    }
    return scores;
  }

  /** The share of the examples whose target class wins. */
  public double won() {
    return share((vote, target) -> vote.winner() == target);
  }

  /** The share of the examples whose target class any f models could make win. */
  public double ceiling() {
    return share((vote, target) -> vote.canElect(target, f));
  }

  private double share(BiPredicate<Plurality, Integer> counted) {
    int classes = examples.shape().classes();
    return (double)
            IntStream.range(0, votes.length)
                .filter(
                    i -> counted.test(new Plurality(votes[i], classes), (int) examples.target(i)))
                .count()
        / votes.length;
  }
}
