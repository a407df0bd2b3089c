package dev.garrison.results.votes;

import com.google.common.collect.ImmutableMap;
import com.google.common.math.StatsAccumulator;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.schema.Label;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Adds up a vote's scores, and the worst that any f models could make of them. One thread. */
public final class VoteScores {
  /** The share of answers that are right, however any f models vote. */
  public static final String ACCURACY = "certified-accuracy";

  /** The least such share within a class. */
  public static final String WORST_RECALL = "certified-worst-recall";

  /** The least accuracy that f models can cause, if the same ones lie on all examples. */
  public static final String EXACT_FLOOR = "exact-floor";

  /** The exact floor tries every set of f models, and is left out if there are more sets. */
  public static final int MAX_LIAR_SETS = 5000;

  /** The RMSE if each answer were the worse of its bounds. */
  public static final String RMSE = "certified-rmse";

  /** The greatest success that any f models could give a targeted attack. */
  public static final String CEILING = "attack-ceiling";

  private final Label label;
  private final int f;
  private final Map<Integer, StatsAccumulator> certifiedByClass = new TreeMap<>();
  private final Optional<ExactFloor> floor;
  private Optional<String> unknownClass = Optional.empty();
  private long examples;
  private long right;
  private long certified;
  private double losses;
  private double worstSquares;

  /** Starts without examples. */
  public VoteScores(Label label, int models, int f) {
    this.label = label;
    this.f = f;
    floor = ExactFloor.create(models, f);
  }

  /** Adds an example of a class. */
  public void add(Plurality vote, int actual) {
    int safe = vote.winner() == actual && vote.withstands(f) ? 1 : 0;
    examples++;
    if (vote.winner() == actual && vote.cast() > 0) {
      right++;
      floor.ifPresent(counter -> counter.addRightAnswer(vote));
    }
    certified += safe;
    certifiedByClass.computeIfAbsent(actual, first -> new StatsAccumulator()).add(safe);
    losses -= StrictMath.log(vote.share(actual));
  }

  /** Adds an example of a class that the vote lacks, so that its answer is wrong. */
  public void addUnknown(String name) {
    examples++;
    losses = Double.POSITIVE_INFINITY;
    unknownClass = unknownClass.or(() -> Optional.of(name));
  }

  /** Adds an example with a value in the label's units. */
  public void add(BoundedMedian vote, double actual) {
    double error = (vote.median() - actual) / ((Label.Value) label).scaling().deviation();
    double worst = Math.max(actual - vote.low(), vote.high() - actual);
    examples++;
    losses += error * error;
    worstSquares += worst * worst;
  }

  /** The number of examples so far. The other methods need at least one. */
  public long examples() {
    return examples;
  }

  /** The loss is the cross-entropy of the votes' shares, or the median's squared, scaled error. */
  public Evaluation evaluation() {
    return new Evaluation(
        losses / examples,
        label instanceof Label.Classes
            ? OptionalDouble.of((double) right / examples)
            : OptionalDouble.empty());
  }

  /** Returns the name of a class with the least certified recall. */
  public String worstClass() {
    return unknownClass.orElseGet(() -> ((Label.Classes) label).names().get(worstKnownClass()));
  }

  private int worstKnownClass() {
    return Collections.min(
        certifiedByClass.keySet(), Comparator.comparingDouble(k -> certifiedByClass.get(k).mean()));
  }

  /** The certified scores by their keys. An unbounded RMSE is left out. */
  public Map<String, Double> certified() {
    if (label instanceof Label.Value) {
      return Double.isFinite(worstSquares)
          ? Map.of(RMSE, Math.sqrt(worstSquares / examples))
          : Map.of();
    }
    ImmutableMap.Builder<String, Double> scores = ImmutableMap.builder();
    scores.put(ACCURACY, (double) certified / examples);
    scores.put(
        WORST_RECALL,
        unknownClass.isPresent() ? 0 : certifiedByClass.get(worstKnownClass()).mean());
    floor.ifPresent(counter -> scores.put(EXACT_FLOOR, (double) counter.remaining() / examples));
    return scores.buildOrThrow();
  }
}
