package dev.garrison.runner.recommendation.task;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.text.Escape;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.config.IsolatedReading;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Chooses how the short form reads a table. The user's arguments stay. */
final class ChosenReading {
  /** With fewer groups, the test rows would be those of one or two. */
  private static final int LEAST_GROUPS = 10;

  private ChosenReading() {}

  /** Whether the columns are guessed, and not given by a schema. */
  private static boolean isOpen(PluginSpec spec) {
    return spec.args().containsKey("identifiers") && !spec.args().containsKey("schema");
  }

  /** Adds what needs no look at the data. */
  static PluginSpec complete(PluginSpec spec, OptionValues given, Optional<EarlierRun> earlier) {
    if (!isOpen(spec)) {
      return spec;
    }
    Map<String, String> args = new LinkedHashMap<>(spec.args());
    if (earlier.isPresent()) {
      Set<String> keys = inherited(spec, earlier.get());
      Maps.filterKeys(earlier.get().data().args(), keys::contains).forEach(args::putIfAbsent);
      if (earlier.get().resumed() && earlier.get().sourcesTogether()) {
        args.putIfAbsent("notation", "whole-file");
      }
      args.putIfAbsent(IsolatedReading.ARGUMENT, Boolean.toString(earlier.get().isolated()));
      return ChosenColumns.inherit(
          new PluginSpec(spec.name(), ImmutableMap.copyOf(args)), earlier.get().data());
    }
    return IsolatedReading.choose(spec, given);
  }

  /** Returns the arguments that an earlier run has settled. */
  private static Set<String> inherited(PluginSpec spec, EarlierRun earlier) {
    Set<String> keys = new HashSet<>(Set.of("task", "text", "text-buckets"));
    if (!splits(spec)) {
      keys.addAll(Set.of("split", "split-by"));
    } else if (!choosesSplit(spec) && earlier.data().args().containsKey("test-file")) {
      keys.add("split-by");
    }
    return keys;
  }

  static boolean isFree(OptionValues given) {
    return HostFlags.INIT_FROM.get(given).isEmpty()
        && !HostFlags.PEERS.isGiven(given)
        && !Flags.PRIVACY.isGiven(given);
  }

  private static boolean splits(PluginSpec spec) {
    return choosesSplit(spec) || spec.args().containsKey("test-file");
  }

  private static boolean choosesSplit(PluginSpec spec) {
    return Stream.of("split", "split-by").anyMatch(spec.args()::containsKey);
  }

  /** Beside a test file, split:random is refused. */
  private static String undoing(PluginSpec spec) {
    return splits(spec) ? "" : "; split:random undoes this choice";
  }

  /** Reads the data, with the parts of a table's dates if it has any. */
  static DataSummary read(PluginRegistry registry, PluginSpec spec) {
    if (!isOpen(spec) || spec.args().containsKey("calendar")) {
      return DataSummary.read(registry, spec);
    }
    DataSummary data = DataSummary.read(registry, spec.set("calendar", "true"));
    return data.hasDates() ? data : data.named(spec);
  }

  /**
   * The data split by a person's key, if they have one. That takes the column from the inputs,
   * which only its name justifies. Without the split, the run warns of the key.
   */
  static DataSummary splitByKey(
      PluginRegistry registry, DataSummary data, OptionValues given, Consumer<String> notes) {
    Optional<TableFindings.Key> key =
        data.findings()
            .flatMap(TableFindings::key)
            .filter(found -> found.isNamed() || isLeftOut(data, found.column()))
            .filter(
                found ->
                    found.groups() >= LEAST_GROUPS && isFree(given) && !splits(data.experiment()));
    Optional<DataSummary> split =
        key.flatMap(found -> data.with(registry, "split-by", found.column()));
    if (split.isPresent()) {
      notes.accept(
          "a split by the column %s, which looks like the key of a person or device, so that none is among both training and test rows; it is no input, and split:random undoes this choice"
              .formatted(Escape.excerpt(key.orElseThrow().column())));
    }
    return split.orElse(data);
  }

  /** Returns the data split by a column that numbers the items of several sources. */
  static DataSummary splitByItem(
      PluginRegistry registry, DataSummary data, OptionValues given, Consumer<String> notes) {
    Optional<String> column =
        data.review()
            .flatMap(LeakReview::itemKey)
            .filter(name -> isFree(given) && !choosesSplit(data.experiment()));
    Optional<DataSummary> split = column.flatMap(name -> data.with(registry, "split-by", name));
    if (split.isPresent()) {
      notes.accept(itemReason(column.orElseThrow(), data.experiment()));
    }
    return split.orElse(data);
  }

  static String itemReason(String column, PluginSpec unsplit) {
    return "a split by the column %s, which numbers items that several sources describe; it is no input%s"
        .formatted(Escape.excerpt(column), undoing(unsplit));
  }

  /** A few large groups may leave far too few test rows, or too many. */
  static boolean hasSimilarTestSize(DataSummary data, DataSummary other) {
    return 2 * other.test().size() >= data.test().size()
        && other.test().size() <= 2 * data.test().size();
  }

  /** Returns the data split by a text that many rows repeat, as when several raters label it. */
  static DataSummary splitByText(
      PluginRegistry registry, DataSummary data, OptionValues given, Consumer<String> notes) {
    if (!isFree(given) || choosesSplit(data.experiment())) {
      return data;
    }
    Optional<String> column = data.review().flatMap(LeakReview::repeatedText);
    // Unless it is listed as text, the column of split-by is no input
    List<String> texts = Lists.transform(data.textColumns(), Column::name);
    PluginSpec listed =
        isOpen(data.experiment())
            ? TextChoice.withText(data.experiment(), texts)
            : data.experiment();
    Optional<DataSummary> split =
        column
            .flatMap(name -> DataSummary.tryRead(registry, listed.set("split-by", name)))
            .filter(other -> hasSimilarTestSize(data, other));
    if (split.isPresent()) {
      notes.accept(
          "a split by the column %s, since its texts repeat, and a model would be scored on texts that it has seen%s"
              .formatted(Escape.excerpt(column.orElseThrow()), undoing(data.experiment())));
    }
    return split.orElse(data);
  }

  /** The data with each row's copies on one side of every split, if rows repeat. */
  static DataSummary keepCopiesTogether(
      PluginRegistry registry, DataSummary data, OptionValues given, Consumer<String> notes) {
    Map<String, String> args = data.experiment().args();
    if (data.review()
            .filter(review -> review.partsCopies() || hasUnnamedItems(data, review))
            .isEmpty()
        || !isFree(given)
        || args.containsKey("split")) {
      return data;
    }

    Optional<DataSummary> split =
        data.with(registry, "split", "inputs").filter(other -> hasSimilarTestSize(data, other));
    if (split.isPresent()) {
      notes.accept(
          "a split that keeps rows with equal inputs together, since rows repeat more often than chance explains, and a model would be scored on rows that it has seen"
              + undoing(data.experiment()));
    }
    return split.orElse(data);
  }

  /** Raters' answers repeat the inputs but not the label. A given column says what an item is. */
  private static boolean hasUnnamedItems(DataSummary data, LeakReview review) {
    return review.repeatsInputs() && !data.experiment().args().containsKey("split-by");
  }

  /** Keeps that choice of an earlier run. */
  static PluginSpec keepCopiesTogether(PluginSpec spec, EarlierRun earlier) {
    return "inputs".equals(earlier.data().args().get("split")) && !spec.args().containsKey("split")
        ? spec.set("split", "inputs")
        : spec;
  }

  static boolean isLeftOut(DataSummary data, String column) {
    return data.schema().inputs() instanceof TableInputs table && table.ignored().contains(column);
  }
}
