package dev.garrison.data.tables;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.TableInputs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What a {@link SplitChoice} keeps of a table that it has read.
 *
 * @param train the training rows without their values
 * @param test the test rows without their values
 * @param labelsVary whether each part has several labels
 * @param trainsEveryClass whether training has each class that has several rows
 */
record SplitOutline(
    TableFindings findings,
    TableInputs inputs,
    Rows train,
    Rows test,
    boolean labelsVary,
    boolean trainsEveryClass) {
  static SplitOutline of(Table table) {
    EncodedRows train = (EncodedRows) table.train();
    return new SplitOutline(
        train.findings(),
        (TableInputs) table.schema().inputs(),
        train.withoutValues(),
        ((EncodedRows) table.test()).withoutValues(),
        varies(train) && varies(table.test()),
        trainsEveryClass(train, table.test()));
  }

  private static boolean trainsEveryClass(Dataset train, Dataset test) {
    if (!train.shape().isClassification()) {
      return true;
    }
    Multiset<Float> untrained = HashMultiset.create();
    IntStream.range(0, test.size()).forEach(row -> untrained.add(test.target(row)));
    IntStream.range(0, train.size()).forEach(row -> untrained.setCount(train.target(row), 0));
    return untrained.size() == untrained.elementSet().size();
  }

  private static boolean varies(Dataset rows) {
    return IntStream.range(0, rows.size()).anyMatch(row -> rows.target(row) != rows.target(0));
  }

  boolean hasInput(String name) {
    return inputs.columns().stream().anyMatch(column -> column.name().equals(name));
  }

  /** A few large groups may leave far too few test rows, or too many. */
  boolean hasTestSizeOf(SplitOutline other) {
    int size = test.lines().length();
    return 2 * size >= other.test.lines().length() && size <= 2 * other.test.lines().length();
  }

  /** Returns the split key of each row that has one, by its line in the file. */
  Map<Long, Long> groupsByLine() {
    Map<Long, Long> groups = new HashMap<>();
    for (Rows rows : List.of(train, test)) {
      for (int row = 0; row < rows.keys().length(); row++) {
        groups.put(rows.lines().get(row), rows.keys().get(row));
      }
    }
    return groups;
  }

  /** Returns whether most groups have rows of several sources, unlike a rater's page. */
  boolean groupsMixSources() {
    SetMultimap<Long, String> sources = HashMultimap.create();
    for (int row = 0; row < train.keys().length(); row++) {
      sources.put(train.keys().get(row), train.source(row));
    }
    long mixed = sources.asMap().values().stream().filter(all -> all.size() > 1).count();
    return 2 * mixed > sources.keySet().size();
  }
}
