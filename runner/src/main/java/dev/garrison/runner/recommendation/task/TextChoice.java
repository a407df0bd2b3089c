package dev.garrison.runner.recommendation.task;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.internal.ReaderArgument;
import dev.garrison.experiments.internal.tables.TableFindings;
import dev.garrison.experiments.schema.Column;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Lets cross-validation decide which columns of prose become inputs. */
final class TextChoice {
  /** Each column costs a trial. */
  private static final int MAX_COLUMNS = 5;

  private static final String TEXT = "text";

  private TextChoice() {}

  /** Lists the text columns. An empty list also keeps the reader from advising any. */
  static PluginSpec withText(PluginSpec spec, List<String> columns) {
    return spec.set(TEXT, String.join("+", columns));
  }

  /**
   * Returns the split data with the columns of prose that clearly improve the score.
   *
   * @param split chooses the split of some data, and gives its reasons
   */
  static DataSummary choose(
      PluginRegistry registry,
      DataSummary read,
      Contests contests,
      BiFunction<DataSummary, Consumer<String>, DataSummary> split,
      Consumer<String> notes) {
    List<String> prose = read.findings().map(TableFindings::prose).orElse(List.of());
    if (prose.isEmpty() || !read.canValidate()) {
      return split.apply(read, notes);
    } else if (prose.size() == 1 && !read.textColumns().isEmpty()) {
      notes.accept(onlyInput(prose.get(0)));
      return split.apply(read, notes);
    }
    List<String> reasons = new ArrayList<>();
    Optional<DataSummary> all =
        Optional.of(withText(read.experiment(), prose))
            .filter(spec -> prose.size() <= MAX_COLUMNS)
            .flatMap(spec -> DataSummary.tryRead(registry, spec))
            .map(data -> split.apply(data, reasons::add))
            .filter(contests::arePossible);
    if (all.isEmpty()) {
      return split.apply(read, notes);
    }
    List<String> useful = eliminate(all.get(), contests, notes);
    if (useful.equals(prose)) {
      reasons.forEach(notes);
      return all.get();
    }
    return split.apply(DataSummary.read(registry, withText(read.experiment(), useful)), notes);
  }

  /** Removes each text column in turn, unless the model is clearly worse without it. */
  private static List<String> eliminate(
      DataSummary all, Contests contests, Consumer<String> notes) {
    List<Column> removed = new ArrayList<>();
    List<String> useful = new ArrayList<>();
    Trial best = contests.of(all).winner();
    for (Column column : all.textColumns()) {
      removed.add(column);
      Optional<Trial> without = all.withoutText(removed).map(rest -> contests.of(rest).winner());
      boolean helps = without.isEmpty() || contests.clearlyBeats(best, without.get());
      notes.accept(reason(column, helps, best, without));
      if (helps) {
        removed.remove(column);
        useful.add(column.name());
      } else {
        best = without.orElseThrow();
      }
    }
    return useful;
  }

  private static String onlyInput(String column) {
    return "the words of the column %s as inputs, since there are no others"
        .formatted(Escape.excerpt(column));
  }

  private static String reason(Column column, boolean helps, Trial with, Optional<Trial> without) {
    String name = Escape.excerpt(column.name());
    if (without.isEmpty()) {
      return onlyInput(column.name());
    }
    String scores =
        String.format(
            Locale.ROOT,
            "the %s is %.3f with them and %.3f without",
            with.metric(),
            with.score(),
            without.get().score());
    return helps
        ? "the words of the column %s as inputs: %s; %s undoes this choice"
            .formatted(name, scores, ReaderArgument.of("drop", column.name()))
        : "no inputs from the words of the column %s, since they do not clearly help: %s; %s uses them"
            .formatted(name, scores, ReaderArgument.of(TEXT, column.name()));
  }
}
