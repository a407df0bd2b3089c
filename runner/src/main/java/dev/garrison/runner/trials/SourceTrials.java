package dev.garrison.runner.trials;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.Lists;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.data.items.Items;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Partition;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.experiments.partitions.ClassBalanced;
import dev.garrison.experiments.partitions.Unsuspected;
import dev.garrison.experiments.validation.Answers;
import dev.garrison.experiments.validation.Answers.Answer;
import dev.garrison.experiments.validation.Folds;
import dev.garrison.runner.config.Balancing;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.trainers.DivergedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntToLongFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Compares two ways to train a table with sources, on one or two quarters of its items. No test row
 * is read, and no suspect's row is scored. Thread-safe.
 */
public final class SourceTrials {
  private static final int FOLDS = 4;
  private static final int MAX_STEPS = 300;
  private static final int MAX_ROWS = 20_000;

  /** With fewer rows in the first fold, a second one is scored too. */
  private static final int ENOUGH_ROWS = 1500;

  /** The choice of class weights and that of pooled training share the defended model's trial. */
  private static final LoadingCache<Dataset, Map<Task, Answers>> CACHE =
      CacheBuilder.newBuilder().weakKeys().build(CacheLoader.from(() -> new ConcurrentHashMap<>()));

  private record Task(TrialRun run, int batchSize, boolean pooled, boolean checked, int fold) {}

  /**
   * One way to train.
   *
   * @param data has the rows of the trials' experiment, perhaps with other inputs and another model
   */
  public record Candidate(RunConfig run, Experiment data) {}

  private final PluginRegistry registry;
  private final Experiment experiment;
  private final boolean byInputs;
  private final Folds folds;

  /** Takes an experiment whose training rows are in memory, and have sources. */
  public SourceTrials(PluginRegistry registry, Experiment experiment) {
    this.registry = registry;
    this.experiment = experiment;
    Dataset train = experiment.train();
    // Whatever the test split does, a trial must not score the items that it trains on
    byInputs =
        train.splitKey(0).isEmpty()
            && TableFindings.of(train).map(found -> found.review().repeatsItems()).orElse(true);
    folds = Folds.of(train, FOLDS, new Seed(0), itemsOf(train));
  }

  private IntToLongFunction itemsOf(Dataset rows) {
    return byInputs ? Items.byInputs(rows)::itemOf : row -> rows.splitKey(row).orElse(row);
  }

  /**
   * Compares two runs on as few folds as give enough rows.
   *
   * @throws UserException if the rows are too few for a trial
   * @throws DivergedException if a trial diverges
   */
  public Comparison compare(RunConfig usual, RunConfig other) {
    return compare(
        new Candidate(usual, experiment),
        new Candidate(other, experiment),
        usual.population().declared());
  }

  /** The same for any candidates, without the f groups of sources that favour either most. */
  Comparison compare(Candidate usual, Candidate other, int f) {
    return compare(usual, other, f, experiment.train().size() / FOLDS < ENOUGH_ROWS ? 2 : 1);
  }

  /** Compares them on two folds, so that every row has been trained on at least once. */
  Comparison compareOnAllRows(Candidate usual, Candidate other, int f) {
    return compare(usual, other, f, 2);
  }

  private Comparison compare(Candidate usual, Candidate other, int f, int count) {
    if (folds.count() < FOLDS) {
      throw new UserException("there are too few items to hold some out");
    }
    List<Dataset> held = IntStream.range(0, count).mapToObj(fold -> held(folds, fold)).toList();
    List<String> names = new ArrayList<>();
    List<Long> items = new ArrayList<>();
    for (Dataset rows : held) {
      RowSources sources = rows.rowSources().orElseThrow();
      IntToLongFunction itemOf = itemsOf(rows);
      // No item is in two folds, but each fold may number its own from 0
      long offset = names.size();
      for (int row = 0; row < rows.size(); row++) {
        items.add(offset + itemOf.applyAsLong(row));
        names.add(sources.names().get(sources.sourceOf(row)));
      }
    }
    RowSources sources = RowSources.of(names);
    int unnoticed = SourceAudit.of(experiment.train()).suspects().isEmpty() ? f : f - 1;
    if (sources.count() <= Math.max(2, 2 * unnoticed)) {
      throw new UserException("too few unsuspected sources have held-out rows");
    }
    List<Supplier<Answers>> trials = new ArrayList<>();
    for (Candidate candidate : List.of(usual, other)) {
      for (int fold = 0; fold < count; fold++) {
        Task task = task(candidate, fold);
        trials.add(() -> answers(task, candidate.data()));
      }
    }
    List<Answers> answers = trials.parallelStream().map(Supplier::get).toList();
    List<List<Answer>> byRun =
        Lists.partition(answers, count).stream().map(SourceTrials::join).toList();
    return Comparison.of(byRun.get(0), byRun.get(1), sources, items::get, f);
  }

  private Dataset held(Folds encoded, int fold) {
    Dataset rows = encoded.validation(fold, MAX_ROWS);
    int[] unsuspected = SourceAudit.of(experiment.train()).unsuspected(rows);
    if (unsuspected.length == 0) {
      throw new UserException("only suspects have held-out rows");
    }
    return rows.subset(unsuspected);
  }

  private Task task(Candidate candidate, int fold) {
    RunConfig run = candidate.run();
    long length = Math.max(run.maxSteps(), run.resuming().untilStep());
    PluginSpec table = run.experiment();
    String batchSize = table.args().get(Flags.BATCH_SIZE.name());
    return new Task(
        TrialOptions.of(registry, run, length, MAX_STEPS),
        batchSize == null ? candidate.data().batchSize() : Integer.parseInt(batchSize),
        PooledTraining.isUsedBy(table),
        BySource.isChecked(table.args().getOrDefault(Flags.PARTITION.name(), "")),
        fold);
  }

  /** Leaves out any partition for validation, since the trial holds its own rows out. */
  private static Partition partition(Task task) {
    Partition rows = task.pooled() ? new Unsuspected() : new BySource(false, task.checked());
    return Balancing.read(task.run().options()).isFull() ? ClassBalanced.around(rows) : rows;
  }

  private Answers answers(Task task, Experiment whole) {
    Map<Task, Answers> known = CACHE.getUnchecked(MajorityLabels.undo(whole.train()));
    if (!known.containsKey(task)) {
      Folds encoded = folds.on(whole.train());
      Dataset train = encoded.training(task.fold());
      Experiment data =
          Experiment.of(train, train, whole.model(), task.batchSize(), partition(task));
      Dataset rows = held(encoded, task.fold());
      known.put(
          task, Quietly.get(() -> task.run().answers(registry, data, rows, whole.evalBatchSize())));
    }
    return known.get(task);
  }

  private static List<Answer> join(List<Answers> folds) {
    return folds.stream().flatMap(answers -> answers.all().stream()).toList();
  }
}
