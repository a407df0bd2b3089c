package dev.garrison.runner.recommendation.task;

import com.google.common.math.Stats;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.data.items.Items;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.experiments.Dataset;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.sources.SourceInput;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Decides whether the short form trains on the majority labels of items. */
record MajorityChoice(PluginRegistry registry, OptionValues given, Consumer<String> notes) {
  /**
   * Returns the data with the argument for majority labels, if those change a row.
   *
   * @param recipe the winner of the trials, if there were any
   */
  DataSummary apply(DataSummary data, Optional<Recipe> recipe) {
    // Under a certificate, no source's labels may reach another worker
    if (!data.hasSources()
        || SourceInput.columnOf(data.allRows()).isPresent()
        || data.classes() == 0
        || !data.isSplitByItems()
        || data.experiment().args().containsKey(MajorityLabels.ARGUMENT)
        || RunConfig.isEnsemble(given)) {
      return data;
    }
    Dataset rows = data.allRows();
    int f = ChosenOptions.sourceWorkers(given, data).f();
    int changed = new MajorityLabels(rows, f).changed();
    boolean equalInputs = Items.of(rows).haveEqualInputs();
    // Rows that are equal by chance keep their labels, whose shares are the true probabilities
    if (changed == 0 || (equalInputs && !data.repeatsInputs())) {
      return data;
    } else if (!equalInputs && recipe.filter(best -> !harms(data, best, f)).isEmpty()) {
      notes.accept(
          "each row's own label, since the rows of an item have different inputs, and %s; majority:%d takes the items' majority labels"
              .formatted(recipe.isPresent() ? "these predict it" : "there are no trials", f));
      return data;
    }
    notes.accept(
        "each item's majority label where it leads by more than %d sources, which changes %d of %d training rows"
            .formatted(f, changed, rows.size()));
    return data.named(data.experiment().set(MajorityLabels.ARGUMENT, Integer.toString(f)));
  }

  /**
   * Returns whether majority labels clearly cost right answers on held-out rows, as where the item
   * is a day, and each station has its own weather.
   */
  private boolean harms(DataSummary data, Recipe recipe, int f) {
    Trials trials = Trials.crossValidated(registry, Flags.WORKER_THREADS.get(given), data);
    Trial own = trials.of(List.of(recipe)).get(0);
    Trial majority =
        trials.relabelled(rows -> new MajorityLabels(rows, f)).of(List.of(recipe)).get(0);
    IntToDoubleFunction loss = row -> (own.isRight(row) ? 1 : 0) - (majority.isRight(row) ? 1 : 0);
    int[] rows = new TrialVote(Optional.of(f)).rows(own, loss);
    Stats losses = Stats.of(IntStream.of(rows).mapToDouble(loss));
    return rows.length < 2
        || losses.mean() > Contests.CLEAR_LEAD * Math.sqrt(losses.sampleVariance() / rows.length);
  }
}
