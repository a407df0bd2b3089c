package dev.garrison.runner.sources;

import dev.garrison.core.PluginSpec;
import dev.garrison.data.items.MajorityLabels;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.stored.FallbackFile;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Makes a table's source an input too, as it is in a run without {@code --source}. The reader
 * splits the rows and judges the sources as it does without that input.
 */
public final class SourceInput {
  private static final String CATEGORY = "category";

  private SourceInput() {}

  /** Returns the column of the sources, if a table's training rows have it as an input. */
  public static Optional<String> columnOf(Dataset train) {
    return TableFindings.of(train).flatMap(TableFindings::sourceInput);
  }

  /**
   * Returns a table's arguments with the source as a further input. It is empty if a schema fixes
   * the inputs, if the test rows are those of other sources, or if raters' answers are merged by
   * their majority, which leaves nothing to learn about a rater.
   *
   * @param train the table's training rows
   */
  public static Optional<PluginSpec> addTo(PluginSpec table, Dataset train) {
    String column = table.args().get(Flags.SOURCE.name());
    if (column == null
        || columnOf(train).isPresent()
        || table.args().containsKey("schema")
        || table.args().containsKey(MajorityLabels.ARGUMENT)
        || column.equals(table.args().get("split-by"))) {
      return Optional.empty();
    }
    String listed = table.args().get(CATEGORY);
    return Optional.of(table.set(CATEGORY, listed == null ? column : listed + "+" + column));
  }

  /** Returns whether two readings have the same labels in the same order. */
  public static boolean haveSameLabels(Dataset first, Dataset second) {
    return first.size() == second.size()
        && IntStream.range(0, first.size()).allMatch(k -> first.target(k) == second.target(k));
  }

  /** Returns whether a table has text, and an input that is neither text nor the source. */
  public static boolean hasTextAndOtherInputs(Dataset train, Schema schema) {
    int ofSource = columnOf(train).isPresent() ? 1 : 0;
    return schema.inputs() instanceof TableInputs table
        && !table.textColumns().isEmpty()
        && table.textColumns().size() + ofSource < table.columns().size();
  }

  /**
   * Returns the second run of a run for which the short form made the source an input.
   *
   * @param from the value of {@code --from}
   */
  public static Optional<Path> runWithoutIt(String from) {
    return ConfigFile.runFolder(from)
        .filter(dir -> FallbackFile.read(dir).filter(FallbackFile::omitsSource).isPresent())
        .flatMap(FallbackFile::folderIn);
  }
}
