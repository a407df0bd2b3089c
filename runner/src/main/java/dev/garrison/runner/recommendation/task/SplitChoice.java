package dev.garrison.runner.recommendation.task;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.text.Escape;
import dev.garrison.data.leaks.LeakReview;
import dev.garrison.data.notes.ReaderArgument;
import dev.garrison.data.tables.TableFindings;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import dev.garrison.runner.config.RunConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Chooses the rows that a split keeps together: those of a person's key, those of an item, or both.
 * A key that parts the rows of items, like that of a rater's page, gives way to them.
 */
record SplitChoice(PluginRegistry registry, OptionValues given) {
  private static final String SPLIT_BY = "split-by";

  /** A split of the data, with the reasons for it. */
  private record Split(DataSummary data, List<String> reasons) {}

  /** Returns the data with the chosen split, and gives the reasons for it. */
  DataSummary apply(DataSummary read, Consumer<String> notes) {
    // Under a certificate, no source's rows may decide how another's are split
    if (read.hasSources() && RunConfig.isEnsemble(given)) {
      return read;
    }
    List<String> reasons = new ArrayList<>();
    DataSummary keyed = ChosenReading.splitByKey(registry, read, given, reasons::add);
    Split split;
    if (reasons.isEmpty()) {
      split = byItems(read, List.of());
    } else {
      DataSummary data = ChosenReading.keepCopiesTogether(registry, keyed, given, reasons::add);
      Split byKey = new Split(data, reasons);
      split = itemsBeside(read, keyed).map(items -> settle(byKey, items)).orElse(byKey);
    }
    split.reasons().forEach(notes);
    return split.data();
  }

  /** Takes further keys, of which one may name the items. */
  private Split byItems(DataSummary read, List<String> keys) {
    List<String> reasons = new ArrayList<>();
    DataSummary data = ChosenReading.splitByItem(registry, read, given, reasons::add);
    data = ChosenReading.splitByText(registry, data, given, reasons::add);
    for (String key : keys) {
      Optional<DataSummary> keyed =
          reasons.isEmpty()
              ? data.with(registry, SPLIT_BY, key).filter(SplitChoice::groupsHaveSeveralSources)
              : Optional.empty();
      if (keyed.isPresent()) {
        data = keyed.get();
        reasons.add(ChosenReading.itemReason(key, read.experiment()));
      }
    }
    data = ChosenReading.keepCopiesTogether(registry, data, given, reasons::add);
    return new Split(data, reasons);
  }

  /** Returns the split by items of a table that has a key, if it has items too. */
  private Optional<Split> itemsBeside(DataSummary read, DataSummary keyed) {
    String key = keyed.experiment().args().get(SPLIT_BY);
    List<String> otherKeys =
        read.findings().orElseThrow().keys().stream()
            .filter(other -> read.hasSources() && other.isNamed() && !other.column().equals(key))
            .map(TableFindings.Key::column)
            .toList();
    boolean numbersItems = read.review().flatMap(LeakReview::itemKey).isPresent();
    if (!keyed.repeatsInputs() && !numbersItems && otherKeys.isEmpty()) {
      return Optional.empty();
    }
    // New items will lack the key, so it is no input under this split either
    PluginSpec withoutKey =
        ChosenReading.isLeftOut(read, key)
            ? read.experiment()
            : ChosenColumns.add(read.experiment(), ChosenColumns.DROP, List.of(key));
    return DataSummary.tryRead(registry, withoutKey)
        .map(data -> byItems(data, otherKeys))
        .filter(split -> !split.reasons().isEmpty());
  }

  private Split settle(Split byKey, Split byItems) {
    Map<String, Long> items = groupsByLine(byItems.data());
    if (keepsWhole(byKey.data(), items)) {
      return byKey;
    }
    String key = Escape.excerpt(byKey.data().experiment().args().get(SPLIT_BY));
    // Where few rows repeat, the key is more likely a patient's than a page's
    if (!mostRowsRepeat(items)) {
      Optional<DataSummary> both =
          byKey
              .data()
              .with(registry, "split", "inputs")
              .filter(data -> ChosenReading.hasSimilarTestSize(byKey.data(), data))
              .filter(data -> keepsWhole(data, items));
      if (both.isPresent()) {
        return with(
            new Split(both.get(), byKey.reasons()),
            "a split that also keeps rows with equal inputs together, since they repeat under several values of %s"
                .formatted(key));
      } else if (!byKey.data().hasSources()) {
        return with(
            byKey,
            "no split by the inputs or texts that some rows repeat, since it would part the rows of %s; the scores may be too good for such rows"
                .formatted(key));
      }
    }
    return with(
        byItems,
        "no split by the key %s, since it would part the rows of one item; it is no input, and %s undoes this choice"
            .formatted(key, ReaderArgument.of(SPLIT_BY, key)));
  }

  private static Split with(Split split, String reason) {
    return new Split(
        split.data(), Stream.concat(split.reasons().stream(), Stream.of(reason)).toList());
  }

  /** Returns the split key of each training and test row, by its line in the file. */
  private static Map<String, Long> groupsByLine(DataSummary data) {
    Map<String, Long> groups = new HashMap<>();
    for (Dataset rows : List.of(data.allRows(), data.test())) {
      for (int row = 0; row < rows.size(); row++) {
        groups.put(rows.source(row).orElseThrow(), rows.splitKey(row).orElseThrow());
      }
    }
    return groups;
  }

  /** Returns whether the rows of each item are in one group of a split. */
  private static boolean keepsWhole(DataSummary split, Map<String, Long> items) {
    SetMultimap<Long, Long> groupsOfItem = HashMultimap.create();
    groupsByLine(split)
        .forEach(
            (line, group) -> {
              // Each split leaves out the outliers among its own training rows
              if (items.containsKey(line)) {
                groupsOfItem.put(items.get(line), group);
              }
            });
    return groupsOfItem.size() == groupsOfItem.keySet().size();
  }

  private static boolean mostRowsRepeat(Map<String, Long> items) {
    Multiset<Long> sizes = HashMultiset.create(items.values());
    return 2 * sizes.stream().filter(item -> sizes.count(item) > 1).count() > sizes.size();
  }

  /** Returns whether most groups of a split have rows of several sources, unlike a rater's page. */
  private static boolean groupsHaveSeveralSources(DataSummary split) {
    Dataset rows = split.allRows();
    RowSources sources = rows.rowSources().orElseThrow();
    SetMultimap<Long, Integer> sourcesOfGroup = HashMultimap.create();
    for (int row = 0; row < rows.size(); row++) {
      sourcesOfGroup.put(rows.splitKey(row).orElseThrow(), sources.sourceOf(row));
    }
    long shared = sourcesOfGroup.asMap().values().stream().filter(all -> all.size() > 1).count();
    return 2 * shared > sourcesOfGroup.keySet().size();
  }
}
