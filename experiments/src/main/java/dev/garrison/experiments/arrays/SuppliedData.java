package dev.garrison.experiments.arrays;

import dev.garrison.core.UserException;
import dev.garrison.data.splits.HeldOut;
import dev.garrison.data.tables.reading.SourceColumn;
import dev.garrison.experiments.ArrayDataset;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.datasets.Split;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.schema.Schema;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The examples that a program or a plugin supplies.
 *
 * @param test empty if a share of the examples is to be held out
 */
public record SuppliedData(Dataset examples, Optional<Dataset> test) {
  /**
   * Splits the examples, and scales those of an {@link ArrayDataset}.
   *
   * @param schema replaces the one that is fitted to the training rows of arrays
   */
  public Split split(TestShare share, Optional<Schema> schema) {
    if (test.isPresent() && !share.equals(TestShare.DEFAULTS)) {
      throw new UserException("the test examples are given; leave test-share and data-seed out");
    }
    examples.rowSources().ifPresent(this::checkSources);
    Dataset testing = test.orElse(examples);
    Optional<HeldOut> division = test.isPresent() ? Optional.empty() : Optional.of(divide(share));
    if (examples instanceof ArrayDataset trainArrays
        && testing instanceof ArrayDataset testArrays) {
      int[] kept = division.map(HeldOut::kept).orElseGet(() -> allRows(examples));
      Schema used = schema.orElseGet(() -> new ArraySchema(trainArrays.subset(kept)).schema());
      return new Split(
          new ScaledRows(trainArrays, kept, used),
          new ScaledRows(
              testArrays, division.map(HeldOut::held).orElseGet(() -> allRows(testing)), used));
    } else if (examples instanceof ArrayDataset
        || testing instanceof ArrayDataset
        || schema.isPresent()) {
      throw new UserException(
          "only the arrays of Dataset.of are scaled by a schema; make both the training and the test examples with it");
    }
    return division
        .map(parts -> new Split(examples.subset(parts.kept()), examples.subset(parts.held())))
        .orElseGet(() -> new Split(examples, testing));
  }

  private void checkSources(RowSources sources) {
    if (sources.count() < SourceColumn.MIN_SOURCES
        || sources.count() > SourceColumn.MAX_SOURCES_PER_ROW * examples.size()) {
      throw new UserException(
          "%d rows have %d sources; name at least %d sources, most with several rows, or leave withSources out"
              .formatted(examples.size(), sources.count(), SourceColumn.MIN_SOURCES));
    }
  }

  private HeldOut divide(TestShare share) {
    return Optional.of(examples)
        .filter(all -> all.size() > 1)
        .map(all ->
            all.rowSources()
                .map(sources -> HeldOut.perSource(sources, share.value(), share.seed()))
                .orElseGet(() -> HeldOut.of(all, share.value(), share.seed())))
        .filter(parts -> parts.kept().length > 0 && parts.held().length > 0)
        .orElseThrow(() ->
            new UserException(
                "none of the %d examples can be held out for tests; add examples of each class, or give real values as a float[]"
                    .formatted(examples.size())));
  }

  private static int[] allRows(Dataset data) {
    return IntStream.range(0, data.size()).toArray();
  }
}
