package dev.garrison.runner.cli.internal;

import dev.garrison.core.DataShape;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import java.util.stream.IntStream;
import org.apache.logging.log4j.ThreadContext;

/**
 * What the short form's choices depend on.
 *
 * @param experiment reads the data
 * @param hasDates whether a table has dates among its inputs
 * @param shape of an example
 * @param examples number of training examples
 * @param classes how many classes occur among them; 0 for a regression
 * @param rarestShare the share of the rarest of those; 1 for a regression
 */
record DataSummary(
    PluginSpec experiment,
    boolean hasDates,
    DataShape shape,
    int examples,
    int classes,
    double rarestShare) {
  /** While a thread has this key, log4j2.xml drops its messages. */
  private static final String QUIET = "garrison.quiet";

  /** Logs nothing, since the run reads the data again and has the same notes. */
  static DataSummary read(PluginRegistry registry, PluginSpec spec) {
    ThreadContext.put(QUIET, "true");
    try {
      Experiment read = Experiment.create(registry, spec, new Seed(0));
      Dataset train = read.train();
      boolean dates =
          read.schema().inputs() instanceof TableInputs table
              && table.columns().stream()
                  .anyMatch(column -> column instanceof Column.Numeric number && number.date());
      int[] sizes = new int[train.shape().classes()];
      for (int index = 0; sizes.length > 0 && index < train.size(); index++) {
        sizes[(int) train.target(index)]++;
      }
      int[] present = IntStream.of(sizes).filter(size -> size > 0).toArray();
      return new DataSummary(
          spec,
          dates,
          train.shape(),
          train.size(),
          present.length,
          IntStream.of(present).min().orElse(train.size()) / (double) train.size());
    } catch (UserException e) {
      boolean advisesArgument = e.getMessage().matches("(?s).*;.* [a-z-]+:\\S.*");
      throw advisesArgument
          ? new UserException(e.getMessage() + " (such arguments follow --experiment-args)", e)
          : e;
    } finally {
      ThreadContext.remove(QUIET);
    }
  }

  /** Whether an example is a row of a table. */
  boolean isFlat() {
    return shape.input().size() == 1 && shape.targets() == 1;
  }

  /** Whether a run can spare examples for validation. */
  boolean canValidate() {
    return examples >= 50 && examples > classes;
  }
}
