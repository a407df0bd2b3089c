package dev.garrison.sites.member;

import com.google.common.primitives.Longs;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.validation.Answers;
import dev.garrison.experiments.validation.Folds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Chooses among the joint model, that model fine-tuned, and one trained alone. Cross-validation on
 * a site's training examples decides that, and also the rate and the number of steps. One thread.
 */
final class PersonalSearch {
  private static final int FOLDS = 3;
  private static final int FIRST_STEPS = 4;
  private static final int LEAST_STEPS = 32;

  /** The run's length is only the server's claim. */
  private static final int MOST_STEPS = 16_384;

  /** A search ends at this multiple of the best number of steps. */
  private static final int PATIENCE = 4;

  private record Trial(double rate, long steps, Answers answers) {}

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
    Folds folds = Folds.of(train, FOLDS, seed.derive("folds")).unshuffled();
    if (folds.count() < FOLDS) {
      return unchanged(joint, ", since too few examples or groups allow no choice");
    }
    ModelValues untrained = training.untrained();
    // An untrained model is no candidate
    Trial alone = search(folds, untrained, new Answers());
    Trial tuned = search(folds, joint, answers(folds, Collections.nCopies(FOLDS, joint)));
    // Among few examples, a narrow lead is mostly chance, and no reason to discard the others' data
    boolean own = alone.answers().leads(tuned.answers(), 1);
    Trial best = own ? alone : tuned;
    if (best.steps() == 0) {
      return unchanged(joint, "");
    }
    ModelValues values =
        training.descend(train, own ? untrained : joint, 0, best.steps(), best.rate(), stopped);
    Answers fitted = new Answers();
    add(fitted, values, train);
    if (Double.isInfinite(fitted.error())) {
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
  private Trial search(Folds folds, ModelValues start, Answers toBeat) {
    Trial best = new Trial(0, 0, toBeat);
    for (double rate : LocalTraining.RATES) {
      List<ModelValues> models = new ArrayList<>(Collections.nCopies(FOLDS, start));
      long made = 0;
      while (made < Longs.constrainToRange(PATIENCE * best.steps(), LEAST_STEPS, longest)) {
        long steps = Longs.constrainToRange(2 * made, FIRST_STEPS, longest);
        for (int k = 0; k < FOLDS; k++) {
          models.set(
              k, training.descend(folds.training(k), models.get(k), made, steps, rate, stopped));
        }
        made = steps;
        Trial trial = new Trial(rate, steps, answers(folds, models));
        if (trial.answers().error() < best.answers().error()) {
          best = trial;
        }
      }
      if (best.rate() > rate) {
        break;
      }
    }
    return best;
  }

  private Answers answers(Folds folds, List<ModelValues> models) {
    Answers answers = new Answers();
    for (int k = 0; k < FOLDS; k++) {
      add(answers, models.get(k), folds.validation(k, Integer.MAX_VALUE));
    }
    return answers;
  }

  private void add(Answers answers, ModelValues model, Dataset data) {
    try (Parameters tensors = model.tensors()) {
      answers.add(replica, tensors, data, batchSize);
    }
  }
}
