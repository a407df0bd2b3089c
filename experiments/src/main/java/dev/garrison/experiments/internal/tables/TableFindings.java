package dev.garrison.experiments.internal.tables;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.internal.leaks.LeakReview;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What reading a table brought to light. It no longer changes once the table is read. */
@Internal
public final class TableFindings {
  /**
   * A column that seems to name persons or devices with several rows.
   *
   * @param column its name
   * @param groups the number of its different values
   */
  @Internal
  public record Key(String column, int groups) {
    /** Whether its name says so. By their cells alone, keys cannot be told from codes like E108. */
    public boolean isNamed() {
      return KeyName.of(column) != KeyName.NONE;
    }
  }

  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> doubts = new LinkedHashSet<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();
  private final LeakReview review = new LeakReview();
  private Optional<Key> key = Optional.empty();

  TableFindings() {}

  /** Empty unless the examples are the rows of one table in memory. */
  public static Optional<TableFindings> of(Dataset examples) {
    return examples instanceof EncodedRows rows ? Optional.of(rows.findings()) : Optional.empty();
  }

  /** The reader's warnings, without the {@link #doubts}. */
  public List<String> warnings() {
    return List.copyOf(Sets.difference(warnings, doubts));
  }

  /** Why a model's scores on this table may be too good. */
  public List<String> doubts() {
    return List.copyOf(doubts);
  }

  /** What each column that the reader left out by itself was taken for. */
  public Map<String, String> leftOut() {
    return ImmutableMap.copyOf(leftOut);
  }

  /** What the checks for leaks have found. */
  public LeakReview review() {
    return review;
  }

  /** Whether a column of numbers with this name, like {@code store_id}, may hold categories. */
  public static boolean isNamedAsCode(String column) {
    KeyName name = KeyName.of(column);
    return name == KeyName.CATEGORY || name == KeyName.IDENTIFIER;
  }

  /** A key that the split ignores. */
  public Optional<Key> key() {
    return key;
  }

  void key(Key found) {
    key = Optional.of(found);
  }

  void warn(String text) {
    warnings.add(Escape.oneLine(text));
  }

  void doubt(String text) {
    doubts.add(Escape.oneLine(text));
  }

  void leaveOut(String column, String reason) {
    leftOut.put(column, reason);
  }
}
