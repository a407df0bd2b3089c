package dev.garrison.experiments.internal.sites;

import dev.garrison.core.Batch;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.internal.npz.NpzData;
import dev.garrison.experiments.internal.privacy.SamplingUnits;
import dev.garrison.experiments.internal.splits.HeldOut;
import dev.garrison.experiments.internal.tables.PrivateTable;
import dev.garrison.experiments.internal.tables.Table;
import dev.garrison.experiments.internal.tables.UnitWarnings;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.UncheckedIOException;
import java.nio.file.Files;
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
 * @param trainingRows with the unreadable ones, so that no schema changes their number
 * @param testRows likewise
 * @param hasUsableTests whether the test set has real examples, and not just a placeholder
 * @param repeatedKeys for each column that seems to name persons with several rows, the most rows
 *     of one
 */
@Internal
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
    if (unit.isPresent() && !data.kind().equals("csv")) {
      throw new UserException(
          "the privacy budget's unit:%s names a column, and %s has none; use a table, or a Python site with groups"
              .formatted(unit.get(), data.kind()));
    }
    return IndependentRows.of(data);
  }

  /** What speaks against a budget's unit, as far as that shows before there is a task. */
  public static List<String> unitWarnings(SiteData given, Optional<String> unit) {
    // A pipe can be read only once
    if (!given.kind().equals("csv") || !Files.isRegularFile(given.place())) {
      return List.of();
    }
    try {
      SiteTableArguments table = checked(given, unit).spec().bind(SiteTableArguments.class);
      return UnitWarnings.of(table.request(), table.further(), unit);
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
    return switch (source.kind()) {
      case "csv" -> table(source, unit, schemaFile);
      case "npz" -> arrays(source, Schema.read(schemaFile));
      default -> {
        Split images = source.read(schemaFile);
        yield without(images, unreadable(images.train()), unreadable(images.test()));
      }
    };
  }

  /** The number of training examples that can be used. */
  public int usableTrainingRows() {
    return units.count() == 0 ? 0 : data.train().size();
  }

  /** The same for the test examples. */
  public int usableTestRows() {
    return hasUsableTests ? data.test().size() : 0;
  }

  private static PrivateExamples table(SiteData source, Optional<String> unit, Path schemaFile) {
    boolean ownSchema = source.spec().args().containsKey("schema");
    SiteTableArguments given =
        (ownSchema ? source : source.with("schema", schemaFile.toString()))
            .spec()
            .bind(SiteTableArguments.class);
    PrivateTable rows =
        new PrivateTable(
            given.request(),
            given.further(),
            SchemaAnnotations.read(given.reading().schema().orElseThrow()),
            unit);
    rows.checkFit(given.accept(), ownSchema);
    Table table = rows.table();
    Split data = new Split(table.train(), table.test(), Optional.of(source.place()));
    return new PrivateExamples(
        source.checked(data, table.schema(), Schema.read(schemaFile)),
        rows.units(),
        rows.trainingRows(),
        rows.testRows(),
        rows.hasUsableTests(),
        rows.repeatedKeys());
  }

  private static PrivateExamples arrays(SiteData source, Schema schema) {
    BitSet train = new BitSet();
    BitSet test = new BitSet();
    Split data = NpzData.loadMarking(source.place(), schema.label(), train, test).split();
    Schema found = new Schema(new ArrayInputs(data.train().shape().input()), schema.label());
    return without(source.checked(data, found, schema), train, test);
  }

  private static BitSet unreadable(Dataset data) {
    BitSet unreadable = new BitSet();
    // This check is faster than the loop, but does not give the indices
    if (!data.problems(true).isEmpty()) {
      Batch one = new Batch(data.shape(), 1);
      for (int index = 0; index < data.size(); index++) {
        try {
          data.read(index, one, 0);
        } catch (UserException e) {
          unreadable.set(index);
          if (unreadable.cardinality() == data.size()) {
            throw e;
          }
        }
      }
    }
    return unreadable;
  }

  private static PrivateExamples without(Split all, BitSet train, BitSet test) {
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
