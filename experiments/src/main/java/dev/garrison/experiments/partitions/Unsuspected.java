package dev.garrison.experiments.partitions;

import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.Arrays;

/**
 * Pools the rows of the sources that do not look faulty, and lets every worker draw from them. No
 * rule can then outvote a bad source that went unnoticed. Immutable.
 */
@Plugin(
    name = Unsuspected.NAME,
    summary = "every worker draws from the rows of all sources that do not look faulty")
public final class Unsuspected implements Partition {
  /** The plugin's name. */
  public static final String NAME = "unsuspected";

  /** Takes no arguments. */
  public Unsuspected() {}

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    if (data.rowSources().isEmpty()) {
      throw new IllegalArgumentException(
          "unsuspected: the examples have no sources; name a table's column with --source");
    }
    int[] rows = SourceAudit.of(data).unsuspected(data);
    if (rows.length == 0) {
      throw new IllegalArgumentException(
          "unsuspected: only sources that look faulty have training rows; leave --partition out");
    }
    int[][] shards = new int[workers][];
    Arrays.setAll(shards, worker -> rows.clone());
    return shards;
  }
}
