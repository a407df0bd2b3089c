package dev.garrison.experiments.validation;

import com.google.common.math.Stats;
import com.google.common.primitives.Floats;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A candidate's answers in a cross-validation, fold after fold. One thread.
 *
 * <p>Their criterion is the squared error, which for classes is the Brier score. Cross-entropy
 * would rank a good but overconfident model below one that an attack has made constant.
 */
public final class Answers {
  /**
   * One example.
   *
   * @param actual its label
   * @param predicted the likeliest class, or the value
   * @param error squared
   */
  public record Answer(double actual, double predicted, double error) {}

  private final List<Answer> all = new ArrayList<>();

  /** Has none yet. */
  public Answers() {}

  /** Adds a model's answers for some examples. */
  public void add(Replica replica, Parameters model, Dataset examples, int batchSize) {
    int classes = examples.shape().classes();
    replica.evaluate(
        model, examples, batchSize, (batch, outputs) -> add(batch.targets(), outputs, classes));
  }

  /** Takes 0 classes for a regression. */
  void add(float[] targets, float[] outputs, int classes) {
    for (int k = 0; k < targets.length; k++) {
      double target = targets[k];
      all.add(
          classes == 0
              ? new Answer(target, outputs[k], square(outputs[k] - target))
              : classified(
                  (int) target, Arrays.copyOfRange(outputs, k * classes, (k + 1) * classes)));
    }
  }

  private static Answer classified(int actual, float[] logits) {
    float largest = Floats.max(logits);
    double total = 0;
    double squares = 0;
    for (double logit : logits) {
      double weight = StrictMath.exp(logit - largest);
      total += weight;
      squares += square(weight);
    }
    double own = StrictMath.exp((double) logits[actual] - largest);
    return new Answer(
        actual, Floats.indexOf(logits, largest), squares / square(total) - 2 * own / total + 1);
  }

  private static double square(double value) {
    return value * value;
  }

  /** Returns the answers at some positions. */
  public Answers only(int[] positions) {
    Answers selected = new Answers();
    IntStream.of(positions).mapToObj(all::get).forEach(selected.all::add);
    return selected;
  }

  /** In the order in which they were added. */
  public List<Answer> all() {
    return Collections.unmodifiableList(all);
  }

  /** The mean; infinite if there is no answer, or the model has diverged. */
  public double error() {
    double mean = all.stream().mapToDouble(Answer::error).average().orElse(Double.NaN);
    return Double.isNaN(mean) ? Double.POSITIVE_INFINITY : mean;
  }

  /**
   * Whether the error is lower than that of other answers for the same examples, by more than so
   * many standard errors of the paired differences.
   */
  public boolean leads(Answers other, double standardErrors) {
    if (Double.isInfinite(error()) || Double.isInfinite(other.error())) {
      return error() < other.error();
    }
    Stats gains =
        Stats.of(
            IntStream.range(0, all.size())
                .mapToDouble(k -> other.all.get(k).error() - all.get(k).error()));
    return gains.mean() > standardErrors * Math.sqrt(gains.sampleVariance() / gains.count());
  }
}
