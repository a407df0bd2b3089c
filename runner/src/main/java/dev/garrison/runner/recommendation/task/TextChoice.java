package dev.garrison.runner.recommendation.task;

import com.google.common.collect.Iterables;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.experiments.schema.Column;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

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

  /** Returns the split data with the columns of prose that clearly improve the score. */
  static DataSummary choose(
      PluginRegistry registry, DataSummary read, Contests contests, Consumer<String> notes) {
    List<String> prose = read.findings().map(TableFindings::prose).orElse(List.of());
    // This reading may not be the last, so its sources are not judged for a sample
    boolean tooFew =
        read.hasSources() ? read.allRows().size() < DataSummary.MIN_VALIDATED : !read.canValidate();
    if (prose.isEmpty() || tooFew) {
      return ChosenReading.withChosenSplit(read, notes);
    } else if (prose.size() == 1 && !read.textColumns().isEmpty()) {
      notes.accept(onlyInput(prose.get(0)));
      return ChosenReading.withChosenSplit(read, notes);
    }
    List<String> reasons = new ArrayList<>();
    Optional<DataSummary> all =
        Optional.of(withText(read.experiment(), prose))
            .filter(spec -> prose.size() <= MAX_COLUMNS)
            .flatMap(spec -> DataSummary.tryRead(registry, spec))
            .map(data -> ChosenReading.withChosenSplit(data, reasons::add))
            .filter(contests::arePossible);
    if (all.isEmpty()) {
      return ChosenReading.withChosenSplit(read, notes);
    }
    List<String> useful = eliminate(all.get(), contests, notes);
    if (useful.equals(prose)) {
      reasons.forEach(notes);
      return all.get();
    }
    return ChosenReading.withChosenSplit(
        DataSummary.read(registry, withText(read.experiment(), useful)), notes);
  }

  /** Removes each text column in turn, unless the model is clearly worse without it. */
  private static List<String> eliminate(
      DataSummary all, Contests contests, Consumer<String> notes) {
    List<Column> removed = new ArrayList<>();
    Map<String, String> rejected = new LinkedHashMap<>();
    Trial best = contests.of(all).winner();
    for (Column column : all.textColumns()) {
      Optional<Trial> without = without(all, removed, column, contests);
      if (without.isPresent() && !contests.clearlyBeats(best, without.get())) {
        rejected.put(column.name(), scores(best, without.get()));
        removed.add(column);
        best = without.get();
      }
    }
    List<String> useful = new ArrayList<>();
    for (Column column : all.textColumns()) {
      if (!removed.contains(column)) {
        useful.add(column.name());
        Optional<Trial> without = without(all, removed, column, contests);
        notes.accept(
            without.isEmpty()
                ? onlyInput(column.name())
                : "the words of the column %s as inputs: %s; %s undoes this choice"
                    .formatted(
                        Escape.excerpt(column.name()),
                        scores(best, without.get()),
                        ReaderArgument.of("drop", column.name())));
      }
    }
    for (String name : rejected.keySet()) {
      String remedy =
          ReaderArgument.of(TEXT, String.join("+", Iterables.concat(useful, List.of(name))));
      notes.accept(
          "no inputs from the words of the column %s, since they do not clearly help: %s; %s uses them"
              .formatted(Escape.excerpt(name), rejected.get(name), remedy));
    }
    return useful;
  }

  /** Returns the best trial without the removed columns and one more; empty if no input is left. */
  private static Optional<Trial> without(
      DataSummary all, List<Column> removed, Column column, Contests contests) {
    return all.withoutText(Stream.concat(removed.stream(), Stream.of(column)).toList())
        .map(rest -> contests.of(rest).winner());
  }

  private static String onlyInput(String column) {
    return "the words of the column %s as inputs, since there are no others"
        .formatted(Escape.excerpt(column));
  }

  private static String scores(Trial with, Trial without) {
    return String.format(
        Locale.ROOT,
        "the %s is %.3f with them and %.3f without",
        with.metric(),
        with.score(),
        without.score());
  }
}
