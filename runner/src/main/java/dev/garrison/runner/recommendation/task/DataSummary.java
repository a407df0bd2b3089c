package dev.garrison.runner.recommendation.task;

import com.google.common.base.Suppliers;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.data.items.Items;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.data.sources.TrialRows;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.TextAblation;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.sources.SourceInput;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;

/**
 * What the short form's choices depend on.
 *
 * @param experiment reads the data
 * @param schema of the examples
 * @param allRows the training examples, including those that have no say in the choices
 * @param sample made when it is first needed, since a table's sources must be judged for it
 */
record DataSummary(PluginSpec experiment, Schema schema, Dataset allRows, Supplier<Sample> sample) {
  /** With fewer training examples, none can be spared for validation. */
  static final int MIN_VALIDATED = 50;

  /**
   * The training examples that the choices follow.
   *
   * @param train of a table with sources, only the {@link TrialRows}
   * @param classes how many classes occur among them; 0 for a regression
   * @param distinct how many count for a penalty; the copies of an item count once
   * @param rarestShare the share of the rarest class; 1 for a regression
   */
  record Sample(Dataset train, int classes, int distinct, double rarestShare) {
    static Sample of(Dataset all) {
      Dataset train = all.rowSources().isPresent() ? trialRows(all, all) : all;
      boolean copies = train.splitKey(0).isPresent() && repeatsInputs(all);
      int[] sizes = new int[train.shape().classes()];
      for (int index = 0; sizes.length > 0 && index < train.size(); index++) {
        sizes[(int) train.target(index)]++;
      }
      int[] present = IntStream.of(sizes).filter(size -> size > 0).toArray();
      return new Sample(
          train,
          present.length,
          copies ? Items.byInputs(train).count() : train.size(),
          IntStream.of(present).min().orElse(train.size()) / (double) train.size());
    }
  }

  private static Dataset trialRows(Dataset all, Dataset encoding) {
    return TrialRows.of(all, encoding, SourceInput.columnOf(all).isPresent());
  }

  /** Logs nothing, since the run reads the data again and has the same notes. */
  static DataSummary read(PluginRegistry registry, PluginSpec spec) {
    Experiment read = Quietly.get(() -> Experiment.create(registry, spec, new Seed(0)));
    Dataset all = MajorityLabels.undo(read.train());
    return new DataSummary(spec, read.schema(), all, Suppliers.memoize(() -> Sample.of(all)));
  }

  /**
   * The data with a further argument; empty if they cannot be read so, or the command cannot hold
   * it.
   */
  Optional<DataSummary> with(PluginRegistry registry, String key, String value) {
    return tryRead(registry, experiment.set(key, value));
  }

  /** The same for any arguments. */
  static Optional<DataSummary> tryRead(PluginRegistry registry, PluginSpec spec) {
    try {
      return Optional.of(read(registry, PluginSpec.parse(spec.toString())));
    } catch (UserException e) {
      LogManager.getLogger().debug("{} is no choice", spec, e);
      return Optional.empty();
    }
  }

  /** The same under arguments that give the same examples. */
  DataSummary named(PluginSpec spec) {
    return new DataSummary(spec, schema, allRows, sample);
  }

  Dataset train() {
    return sample.get().train();
  }

  int classes() {
    return sample.get().classes();
  }

  int distinct() {
    return sample.get().distinct();
  }

  double rarestShare() {
    return sample.get().rarestShare();
  }

  DataShape shape() {
    return allRows.shape();
  }

  int examples() {
    return train().size();
  }

  /** Returns whether each split holds out whole items, which may have several rows. */
  boolean isSplitByItems() {
    boolean byRow =
        "hash".equals(experiment.args().get("split")) && !experiment.args().containsKey("split-by");
    return allRows.splitKey(0).isPresent() && !byRow;
  }

  /** Returns the number of training items; unless splits keep items whole, each row is one. */
  int items() {
    return isSplitByItems()
        ? (int)
            IntStream.range(0, examples())
                .mapToLong(row -> train().splitKey(row).orElseThrow())
                .distinct()
                .count()
        : examples();
  }

  /** Returns whether inputs or texts repeat more often than chance explains. */
  boolean repeatsInputs() {
    return repeatsInputs(allRows());
  }

  private static boolean repeatsInputs(Dataset rows) {
    return TableFindings.of(rows)
        .map(TableFindings::review)
        .filter(LeakReview::repeatsItems)
        .isPresent();
  }

  Optional<TableFindings> findings() {
    return TableFindings.of(allRows());
  }

  boolean hasSources() {
    return experiment.args().containsKey(Flags.SOURCE.name());
  }

  Optional<LeakReview> review() {
    return findings().map(TableFindings::review);
  }

  List<Column> textColumns() {
    return schema.inputs() instanceof TableInputs table ? table.textColumns() : List.of();
  }

  /** Returns whether text and many classes give even a linear model over 100,000 weights. */
  boolean hasWideText() {
    return !textColumns().isEmpty() && (long) shape().features() * classes() > 100_000;
  }

  /** Returns the number of inputs, where a text counts as many as give the same norm. */
  int effectiveInputs() {
    return shape().features()
        - textColumns().stream()
            .mapToInt(text -> text.width() - TextHashing.NORM * TextHashing.NORM)
            .sum();
  }

  /**
   * Returns the same training rows without some text columns, for trials; empty if no input is
   * left.
   */
  Optional<DataSummary> withoutText(List<Column> columns) {
    if (columns.isEmpty()) {
      return Optional.of(this);
    } else if (columns.stream().mapToInt(Column::width).sum() == shape().features()) {
      return Optional.empty();
    }
    TextAblation rest = new TextAblation(schema, allRows());
    for (Column column : columns) {
      rest = TextAblation.of(rest.rows(), column);
    }
    Dataset rows = hasSources() ? trialRows(allRows(), rest.rows()) : rest.rows();
    Sample narrow = new Sample(rows, classes(), distinct(), rarestShare());
    return Optional.of(new DataSummary(experiment, rest.schema(), rest.rows(), () -> narrow));
  }

  boolean hasDates() {
    return schema.inputs() instanceof TableInputs table
        && table.columns().stream()
            .anyMatch(column -> column instanceof Column.Numeric number && number.date());
  }

  /** Whether an example is a row of a table. */
  boolean isFlat() {
    return shape().input().size() == 1 && shape().targets() == 1;
  }

  /** Whether a run can spare examples for validation. */
  boolean canValidate() {
    return examples() >= MIN_VALIDATED && examples() > classes();
  }
}
