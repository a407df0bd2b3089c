package dev.garrison.runner.recommendation.task;

import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.internal.leaks.LeakReview;
import dev.garrison.experiments.internal.sources.TrialRows;
import dev.garrison.experiments.internal.sparse.TextHashing;
import dev.garrison.experiments.internal.tables.TableFindings;
import dev.garrison.experiments.internal.tables.TextAblation;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.internal.Quietly;
import dev.garrison.runner.options.internal.Flags;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;

/**
 * What the short form's choices depend on.
 *
 * @param experiment reads the data
 * @param schema of the examples
 * @param train the training examples; of a table with sources, only the {@link TrialRows}
 * @param test the test examples, on which no choice may depend
 * @param classes how many classes occur among the training examples; 0 for a regression
 * @param rarestShare the share of the rarest of those; 1 for a regression
 */
record DataSummary(
    PluginSpec experiment,
    Schema schema,
    Dataset train,
    Dataset test,
    int classes,
    double rarestShare) {

  /** Logs nothing, since the run reads the data again and has the same notes. */
  static DataSummary read(PluginRegistry registry, PluginSpec spec) {
    Experiment read = Quietly.get(() -> Experiment.create(registry, spec, new Seed(0)));
    Dataset train =
        read.train().rowSources().isPresent() ? TrialRows.of(read.train()) : read.train();

    int[] sizes = new int[train.shape().classes()];
    for (int index = 0; sizes.length > 0 && index < train.size(); index++) {
      sizes[(int) train.target(index)]++;
    }
    int[] present = IntStream.of(sizes).filter(size -> size > 0).toArray();
    return new DataSummary(
        spec,
        read.schema(),
        train,
        read.test(),
        present.length,
        IntStream.of(present).min().orElse(train.size()) / (double) train.size());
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
    return new DataSummary(spec, schema, train, test, classes, rarestShare);
  }

  DataShape shape() {
    return train.shape();
  }

  int examples() {
    return train.size();
  }

  Optional<TableFindings> findings() {
    return TableFindings.of(allRows());
  }

  /** Returns all training examples, including those that have no say in the choices. */
  Dataset allRows() {
    return train.rowSources().flatMap(RowSources::origin).orElse(train);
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
    return !textColumns().isEmpty() && (long) shape().features() * classes > 100_000;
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
    Dataset rows = hasSources() ? TrialRows.of(allRows(), rest.rows()) : rest.rows();
    return Optional.of(
        new DataSummary(experiment, rest.schema(), rows, test, classes, rarestShare));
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
    return examples() >= 50 && examples() > classes;
  }
}
