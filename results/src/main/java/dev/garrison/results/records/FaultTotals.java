package dev.garrison.results.records;

import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;

/**
 * The highest sums that a {@link MetricsFile} has had. Resuming removes rows, and a monitor would
 * take a sum that falls for a reset, and count all the rest again.
 *
 * @param skipped steps without an update
 * @param missing proposals that a step went without
 * @param malformed answers that could not be read
 */
public record FaultTotals(long skipped, long missing, long malformed) {
  /** Those of a run without steps. */
  public static final FaultTotals NONE = new FaultTotals(0, 0, 0);

  private static final String FILE = "metrics-totals.json";
  private static final StoredJson<FaultTotals> JSON =
      new StoredJson<>(FaultTotals.class, StoredFormat.STATUS, Json.COMPACT, "delete it");

  /** Reads the totals of a file, and passes on its rows. */
  public static FaultTotals read(Path metrics, Consumer<StepMetrics> eachRow) throws IOException {
    FaultTotals[] sum = {NONE};
    MetricsFile.read(metrics, eachRow.andThen(row -> sum[0] = sum[0].plus(row)));
    // Last, since a resuming run stores these before it removes the rows
    return sum[0].max(stored(metrics.resolveSibling(FILE)));
  }

  /** Stores the totals if removing the rows after a step would lower them. */
  static void keep(Path metrics, long step) throws IOException {
    FaultTotals[] removed = {NONE};
    FaultTotals totals =
        read(metrics, row -> removed[0] = row.step() > step ? removed[0].plus(row) : removed[0]);
    if (!removed[0].equals(NONE)) {
      JSON.write(metrics.resolveSibling(FILE), totals);
    }
  }

  private static FaultTotals stored(Path file) {
    try {
      return JSON.find(file).orElse(NONE);
    } catch (UserException e) {
      LogManager.getLogger()
          .warn("{}; the counters of /metrics do without this file", e.getMessage());
      return NONE;
    }
  }

  private FaultTotals plus(StepMetrics row) {
    return new FaultTotals(
        skipped + (row.skipped() ? 1 : 0),
        missing + row.missing().size(),
        malformed + row.malformed().size());
  }

  /** The larger of each total. */
  public FaultTotals max(FaultTotals other) {
    return new FaultTotals(
        Math.max(skipped, other.skipped),
        Math.max(missing, other.missing),
        Math.max(malformed, other.malformed));
  }
}
