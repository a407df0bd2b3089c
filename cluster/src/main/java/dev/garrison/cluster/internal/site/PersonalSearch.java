package dev.garrison.cluster.internal.site;

import com.google.common.math.Stats;
import com.google.common.primitives.Floats;
import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.primitives.Longs;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Chooses among the joint model, that model fine-tuned, and one trained alone. Cross-validation on
 * a site's training examples decides that, and also the rate and the number of steps. One thread.
 *
 * <p>The criterion is the squared error, which for classes is the Brier score. Cross-entropy would
 * rank a good but overconfident model below one that an attack has made constant.
 */
final class PersonalSearch {
  private static final int FIRST_STEPS = 4;
  private static final int LEAST_STEPS = 32;

  /** The run's length is only the server's claim. */
  private static final int MOST_STEPS = 16_384;

  /** A search ends at this multiple of the best number of steps. */
  private static final int PATIENCE = 4;

  private record Trial(double rate, long steps, ImmutableDoubleArray errors) {
    double error() {
      double sum = errors.stream().sum();
      return Double.isNaN(sum) ? Double.POSITIVE_INFINITY : sum;
    }
  }

  private final Replica replica;
  private final LocalTraining training;
  private final int batchSize;
  private final long longest;
  private final Seed seed;
  private final BooleanSupplier stopped;

  PersonalSearch(
      Replica replica, Experiment experiment, long gradients, Seed seed, BooleanSupplier stopped) {
    this.replica = replica;
    this.seed = seed;
    this.stopped = stopped;
    training = new LocalTraining(replica, experiment, seed);
    batchSize = experiment.evalBatchSize();
    longest = Longs.constrainToRange(gradients, LEAST_STEPS, MOST_STEPS);
  }

  /** Trains the winner on all the examples. A tie goes to the joint model. */
  PersonalModel choose(Dataset train, ModelValues joint) {
    Optional<Folds> folds = Folds.of(train, seed.derive("folds"));
    if (folds.isEmpty()) {
      return unchanged(joint, ", since too few examples or groups allow no choice");
    }
    ModelValues untrained = training.untrained();
    // An untrained model is no candidate
    Trial alone = search(folds.get(), untrained, ImmutableDoubleArray.of(Double.POSITIVE_INFINITY));
    Trial tuned =
        search(folds.get(), joint, errors(folds.get(), Collections.nCopies(Folds.COUNT, joint)));
    // Among few examples, a narrow lead is mostly chance, and no reason to discard the others' data
    boolean own = isClearlyBetter(alone, tuned);
    Trial best = own ? alone : tuned;
    if (best.steps() == 0) {
      return unchanged(joint, "");
    }
    ModelValues values =
        training.descend(train, own ? untrained : joint, 0, best.steps(), best.rate(), stopped);
    if (!errors(train, values).allMatch(Double::isFinite)) {
      return unchanged(joint, ", since local training diverged");
    }
    return new PersonalModel(
        own ? PersonalModel.Kind.ALONE : PersonalModel.Kind.FINE_TUNED,
        values,
        "%s for %s steps at rate %s"
            .formatted(
                own ? "a model trained alone" : "the joint model, fine-tuned",
                best.steps(),
                best.rate()));
  }

  private static PersonalModel unchanged(ModelValues joint, String reason) {
    return new PersonalModel(PersonalModel.Kind.JOINT, joint, "the joint model" + reason);
  }

  /** Doubles the steps, and lowers the rate, while that helps. */
  private Trial search(Folds folds, ModelValues start, ImmutableDoubleArray toBeat) {
    Trial best = new Trial(0, 0, toBeat);
    for (double rate : LocalTraining.RATES) {
      List<ModelValues> models = new ArrayList<>(Collections.nCopies(Folds.COUNT, start));
      long made = 0;
      while (made < Longs.constrainToRange(PATIENCE * best.steps(), LEAST_STEPS, longest)) {
        long steps = Longs.constrainToRange(2 * made, FIRST_STEPS, longest);
        for (int k = 0; k < Folds.COUNT; k++) {
          models.set(
              k, training.descend(folds.training(k), models.get(k), made, steps, rate, stopped));
        }
        made = steps;
        Trial trial = new Trial(rate, steps, errors(folds, models));
        if (trial.error() < best.error()) {
          best = trial;
        }
      }
      if (best.rate() > rate) {
        break;
      }
    }
    return best;
  }

  /** Whether the errors are lower by more than the standard error of their paired differences. */
  private static boolean isClearlyBetter(Trial one, Trial other) {
    if (Double.isInfinite(one.error()) || Double.isInfinite(other.error())) {
      return one.error() < other.error();
    }
    Stats gains =
        Stats.of(
            IntStream.range(0, one.errors().length())
                .mapToDouble(i -> other.errors().get(i) - one.errors().get(i)));
    return gains.mean() > Math.sqrt(gains.sampleVariance() / gains.count());
  }

  private ImmutableDoubleArray errors(Folds folds, List<ModelValues> models) {
    ImmutableDoubleArray.Builder all = ImmutableDoubleArray.builder();
    for (int k = 0; k < Folds.COUNT; k++) {
      all.addAll(errors(folds.validation(k), models.get(k)));
    }
    return all.build();
  }

  private DoubleStream errors(Dataset data, ModelValues model) {
    int classes = data.shape().classes();
    DoubleStream.Builder all = DoubleStream.builder();
    try (Parameters tensors = model.tensors()) {
      replica.evaluate(
          tensors,
          data,
          batchSize,
          (batch, outputs) -> {
            for (int i = 0; i < batch.size(); i++) {
              double target = batch.targets()[i];
              all.add(
                  classes == 0
                      ? square(outputs[i] - target)
                      : brier(
                          Arrays.copyOfRange(outputs, i * classes, (i + 1) * classes),
                          (int) target));
            }
          });
    }
    return all.build();
  }

  private static double brier(float[] logits, int target) {
    double largest = Floats.max(logits);
    double total = 0;
    double squares = 0;
    for (float logit : logits) {
      double weight = StrictMath.exp(logit - largest);
      total += weight;
      squares += square(weight);
    }
    return squares / square(total) - 2 * StrictMath.exp(logits[target] - largest) / total + 1;
  }

  private static double square(double value) {
    return value * value;
  }
}
