package dev.garrison.experiments.sites;

import dev.garrison.core.UserException;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.data.tables.UnitWarnings;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.Split;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A site's examples under a privacy budget. One that cannot be read is never sampled, and only the
 * member hears of it.
 *
 * @param units what a gradient samples among the training examples
 * @param trainingRows for the site's minimums; with the unreadable ones, so that no schema changes
 *     it
 * @param testRows likewise
 * @param hasUsableTests whether the test set has real examples, and not just a placeholder
 * @param repeatedKeys for each column that seems to name persons with several rows, the most rows
 *     of one
 */
public record PrivateExamples(
    Split data,
    SamplingUnits units,
    int trainingRows,
    int testRows,
    boolean hasUsableTests,
    Map<String, Integer> repeatedKeys) {
  private static final Logger LOG = LogManager.getLogger();

  /**
   * Judges data before any example is read, and returns them as {@link IndependentRows}.
   *
   * @throws UserException if a budget with this unit cannot cover them
   */
  public static SiteData checked(SiteData data, Optional<String> unit) {
    if (unit.isPresent() && !data.hasColumns()) {
      throw new UserException(
          "the privacy budget's unit:%s names a column, and %s has none; use a table, or a Python site with groups"
              .formatted(unit.get(), data.kind()));
    }
    return IndependentRows.of(data);
  }

  /**
   * Reads the data as far as that needs no server.
   *
   * @throws UserException if one example could change how others are read
   */
  public static void checkContents(SiteData given, Optional<String> unit) {
    SiteData source = checked(given, unit);
    source.format().orElseThrow().checkPrivately(source, unit);
  }

  /** What speaks against a budget's unit, as far as that shows before there is a task. */
  public static List<String> unitWarnings(SiteData given, Optional<String> unit) {
    if (unit.isEmpty() || !given.isRereadableTable()) {
      return List.of();
    }
    try {
      SiteTableArguments table = checked(given, unit).spec().bind(SiteTableArguments.class);
      return UnitWarnings.of(table.request(), table.further(), unit.get());
    } catch (UserException | UncheckedIOException e) {
      LOG.debug("the budget's unit is checked only when a task comes", e);
      return List.of();
    }
  }

  /**
   * Reads the examples.
   *
   * @param unit the column that groups them; empty for none
   */
  public static PrivateExamples read(SiteData given, Optional<String> unit, Path schemaFile) {
    SiteData source = checked(given, unit);
    return source.format().orElseThrow().readPrivately(source, unit, schemaFile);
  }

  /** The number of training examples that can be used. */
  public int usableTrainingRows() {
    return units.count() == 0 ? 0 : data.train().size();
  }

  /** The same for the test examples. */
  public int usableTestRows() {
    return hasUsableTests ? data.test().size() : 0;
  }

  static PrivateExamples without(Split all, BitSet train, BitSet test) {
    return new PrivateExamples(
        new Split(
            usable(all.train(), train, "training"), usable(all.test(), test, "test"), all.place()),
        SamplingUnits.ofRows(
            IntStream.range(0, all.train().size() - train.cardinality()).toArray()),
        all.train().size(),
        all.test().size(),
        test.cardinality() < all.test().size(),
        Map.of());
  }

  /** A data set cannot be empty, so it stays whole if nothing is usable. */
  private static Dataset usable(Dataset data, BitSet unusable, String part) {
    if (unusable.isEmpty()) {
      return data;
    }
    int first = unusable.nextSetBit(0);
    LOG.warn(
        "{} of {} {} examples are damaged, not finite or of an unknown class, and under a privacy budget such examples count as zero; the first is {}",
        unusable.cardinality(),
        data.size(),
        part,
        data.source(first).orElse(Integer.toString(first)));
    int[] kept = HeldOut.exactly(data.size(), unusable).kept();
    return kept.length == 0 ? data : data.subset(kept);
  }
}
