package dev.garrison.runner.recommendation.task;

import dev.garrison.core.Bindings;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.data.tables.TableCache;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.results.scores.Counts;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.process.Libraries;
import dev.garrison.runner.sources.SourceInput;
import dev.garrison.runner.trials.PooledTraining;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The task that the short form has chosen for a file.
 *
 * @param options the chosen options under their short names, followed by the given ones
 * @param reasons what was chosen by looking at the data, and why; a line each
 * @param resumesPooled whether the resumed run trains on pooled rows; empty for a new run
 * @param registry has kept the table that the options read
 * @param withSourceInput tries models anew, as a run without {@code --source} would; empty if the
 *     source cannot become an input. Its reasons are the further ones.
 */
public record TaskChoice(
    OptionValues options,
    List<String> reasons,
    Optional<Boolean> resumesPooled,
    PluginRegistry registry,
    Supplier<Optional<TaskChoice>> withSourceInput) {
  /**
   * Reads the data, and tries models on them.
   *
   * @param typed the experiment that reads the file, with the user's arguments
   */
  public static TaskChoice of(PluginRegistry registry, PluginSpec typed, OptionValues given) {
    Optional<EarlierRun> earlier = EarlierRun.find(given, typed);
    PluginSpec completed = ChosenReading.complete(typed, given, earlier);
    PluginSpec spec =
        earlier
            .map(run -> run.asRead(registry, ChosenReading.keepCopiesTogether(completed, run)))
            .orElse(completed);
    if (HostFlags.CHECK_DATA.isGiven(given)) {
      return new TaskChoice(
          given.with(Flags.EXPERIMENT.name(), spec),
          List.of(),
          Optional.empty(),
          registry,
          Optional::empty);
    }
    Supplier<DataSummary> reading = () -> ChosenReading.read(registry, spec);
    DataSummary data =
        HostFlags.CLIENT.isGiven(given) ? reading.get() : Libraries.tensorFlowDuring(reading);
    if (earlier.isEmpty()) {
      return search(registry, data, given);
    }
    List<String> reasons = new ArrayList<>(List.of("the reading and the model of the earlier run"));
    DataSummary labelled =
        earlier.get().resumed()
            ? data.named(earlier.get().withMajority(data.experiment()))
            : new MajorityChoice(registry, given, reasons::add).apply(data, Optional.empty());
    return new TaskChoice(
        new ChosenOptions(
                registry,
                GivenRate.after(given, earlier.get()),
                labelled,
                Optional.empty(),
                earlier)
            .all(),
        List.copyOf(reasons),
        earlier.filter(EarlierRun::resumed).map(run -> PooledTraining.isUsedBy(run.data())),
        registry,
        Optional::empty);
  }

  /**
   * Returns whether a given model takes the data. A user's own may have a fixed number of inputs.
   */
  private static boolean fitsGivenModel(
      PluginRegistry registry, DataSummary data, OptionValues given) {
    Optional<String> model = given.text(Flags.MODEL.name());
    return model.isEmpty() || data.with(registry, Flags.MODEL.name(), model.get()).isPresent();
  }

  private static TaskChoice search(PluginRegistry registry, DataSummary read, OptionValues given) {
    List<String> reasons = new ArrayList<>();
    Contests contests = new Contests(registry, given);
    // Under a certificate, no worker's rows may decide which inputs the others get
    DataSummary data =
        ChosenReading.isFree(given) && !RunConfig.isEnsemble(given)
            ? TextChoice.choose(registry, read, contests, reasons::add)
            : ChosenReading.withChosenSplit(read, reasons::add);
    if (data.textColumns().size() > read.textColumns().size()
        && !fitsGivenModel(registry, data, given)) {
      reasons.clear();
      reasons.add("no inputs from text, since the given model does not take them");
      data = ChosenReading.withChosenSplit(read, reasons::add);
    }
    return withModel(registry, data, given, contests, reasons);
  }

  private static TaskChoice withModel(
      PluginRegistry registry,
      DataSummary split,
      OptionValues given,
      Contests contests,
      List<String> reasons) {
    DataSummary data = split;
    Optional<ModelSearch.Choice> best =
        new ModelSearch(registry, given, contests, reasons::add).choose(data);
    OptionValues adapted = given;
    if (best.isPresent()) {
      adapted = GivenRate.under(given, best.get().recipe(), reasons::add);
      data = best.get().data();
    }
    Optional<Recipe> recipe = best.map(ModelSearch.Choice::recipe);

    DataSummary labelled = new MajorityChoice(registry, adapted, reasons::add).apply(data, recipe);
    return new TaskChoice(
        new ChosenOptions(registry, adapted, labelled, recipe, Optional.empty()).all(),
        List.copyOf(reasons),
        Optional.empty(),
        registry,
        () -> withSourceInput(registry, labelled, given));
  }

  private static Optional<TaskChoice> withSourceInput(
      PluginRegistry shared, DataSummary blind, OptionValues given) {
    // A run has one second model, and that stands in for chosen text
    if (!blind.findings().map(TableFindings::prose).orElse(List.of()).isEmpty()
        && SourceInput.hasTextAndOtherInputs(blind.allRows(), blind.schema())) {
      return Optional.empty();
    }
    // The first table stays in its cache, since it usually wins
    PluginRegistry registry =
        shared.providing(Bindings.none().with(TableCache.class, new TableCache()));
    boolean mayBecomeCount = Counts.of(blind.schema()).isPresent();
    return SourceInput.addTo(blind.experiment(), blind.allRows())
        .map(spec -> mayBecomeCount ? spec.set("task", "classification") : spec)
        .flatMap(spec -> DataSummary.tryRead(registry, spec))
        .filter(data -> SourceInput.haveSameLabels(data.allRows(), blind.allRows()))
        .filter(data -> fitsGivenModel(registry, data, given))
        .map(data ->
            withModel(registry, data, given, new Contests(registry, given), new ArrayList<>()));
  }
}
