package dev.garrison.runner.recommendation.task;

import dev.garrison.core.Batch;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.BatchSampler;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.validation.Answers;
import dev.garrison.experiments.validation.Folds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Tries recipes briefly and with one honest worker, which takes a small part of a run's time. Any
 * thread.
 *
 * <p>It has its own loop and optimizer, because a small table takes thousands of tiny steps on its
 * five folds. With the real trainer, its whole run takes over a third longer.
 *
 * @param threads the run's, since a process's first session fixes their number for all
 */
record Trials(PluginRegistry registry, int threads, List<Fold> folds) {
  private static final int FOLDS = 5;
  private static final int STEPS = 400;
  private static final int MIN_TEXT_STEPS = 100;
  private static final int TEXT_EPOCHS = 20;
  private static final int MOST_ROWS = 20_000;

  /** Folds are added until they hold so many rows, and so many of the rarest class. */
  private static final int ENOUGH_ROWS = 1500;

  private static final int ENOUGH_RARE = 40;

  /** The run's seed has no say, so that runs which differ only in it have the same model. */
  private static final Seed SEED = new Seed(0);

  record Fold(Dataset train, Dataset held) {}

  /** On folds of the training rows. The test rows are never read. */
  static Trials crossValidated(PluginRegistry registry, int threads, DataSummary data) {
    Folds all = Folds.of(data.train(), FOLDS, SEED);
    double wanted =
        Math.min(
            MOST_ROWS,
            Math.max(ENOUGH_ROWS, data.classes() == 2 ? ENOUGH_RARE / data.rarestShare() : 0));
    List<Fold> folds = new ArrayList<>();
    for (int k = 0; all.count() > 1 && k < all.count() && wanted > 0; k++) {
      Fold fold = new Fold(all.training(k), all.validation(k, MOST_ROWS));
      folds.add(fold);
      wanted -= fold.held().size();
    }
    return new Trials(registry, threads, folds);
  }

  /** Returns the same folds, with other labels for training. */
  Trials relabelled(UnaryOperator<Dataset> labels) {
    return new Trials(
        registry,
        threads,
        folds.stream().map(fold -> new Fold(labels.apply(fold.train()), fold.held())).toList());
  }

  /** False if all rows are in one group. */
  boolean isPossible() {
    return !folds.isEmpty();
  }

  /** The trials of some recipes, in their order. */
  List<Trial> of(List<Recipe> recipes) {
    return recipes.parallelStream().map(this::of).toList();
  }

  private Trial of(Recipe recipe) {
    Model model = registry.create(Model.KIND, PluginSpec.parse(recipe.model()), Bindings.none());
    DataShape shape = folds.get(0).train().shape();
    Answers answers = new Answers();
    Batch batch = new Batch(shape, folds.get(0).train().size() < ENOUGH_ROWS ? 128 : 256);
    try (Replica replica =
            new Replica(model, shape, new ReplicaOptions(threads, false, 0, 0), OneDnn.AUTO);
        GradientComputer lane = replica.lane(batch.size())) {
      for (Fold fold : folds) {
        float[] weights = replica.initialParameters(SEED);
        fit(weights, recipe, fold.train(), lane, batch);
        try (Parameters fitted = Parameters.copyOf(weights)) {
          answers.add(replica, fitted, fold.held(), batch.size());
        }
      }
    }
    return new Trial(recipe, shape.isClassification(), answers, sources());
  }

  private Optional<RowSources> sources() {
    List<String> names = new ArrayList<>();
    for (Fold fold : folds) {
      Optional<RowSources> sources = fold.held().rowSources();
      for (int row = 0; sources.isPresent() && row < fold.held().size(); row++) {
        names.add(sources.get().names().get(sources.get().sourceOf(row)));
      }
    }
    return names.isEmpty() ? Optional.empty() : Optional.of(RowSources.of(names));
  }

  private static void fit(
      float[] weights, Recipe recipe, Dataset rows, GradientComputer lane, Batch batch) {
    float[] gradient = new float[weights.length];
    TrialOptimizer optimizer =
        new TrialOptimizer(recipe, weights.length, Math.max(1, rows.shape().classes()));
    // A linear model has to get as far as in the run's many more steps
    double initialRate = recipe.rate() * (recipe.isNet() || recipe.steps() <= STEPS ? 1 : 3);
    try (BatchSampler batches =
        new BatchSampler(
            rows,
            IntStream.range(0, rows.size()).toArray(),
            SEED,
            recipe.balanced() ? BatchOrder.BALANCED : BatchOrder.SHUFFLED)) {
      int steps = Math.min(STEPS, recipe.steps());
      if (!recipe.isNet() && rows.shape().features() > Contests.MAX_WIDTH) {
        // Only text is this wide. Its steps are slow, and a few rows need fewer of them
        steps = Math.min(steps, Math.max(MIN_TEXT_STEPS, rows.size() / batch.size() * TEXT_EPOCHS));
      }
      for (int step = 1; step <= steps; step++) {
        batches.fill(step, batch);
        try (Parameters now = Parameters.copyOf(weights)) {
          lane.gradient(now, batch, SEED, gradient);
        }
        double rate = initialRate * StrictMath.pow(0.5, (double) recipe.halvings() * step / steps);
        optimizer.step(weights, gradient, rate, step);
      }
    }
  }
}
