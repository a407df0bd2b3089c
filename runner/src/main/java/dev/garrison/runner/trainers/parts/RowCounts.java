package dev.garrison.runner.trainers.parts;

import com.google.common.primitives.Longs;
import dev.garrison.cluster.Assignments;
import dev.garrison.data.votes.ClaimedCounts;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ShardedDataset;

/** The workers' numbers of examples. Those of shards are claims, of which f may be false. */
public final class RowCounts {
  private final long[] claims;
  private final long cap;
  private final boolean doubted;

  /** Takes the run's f. */
  public RowCounts(Dataset data, Assignments assignments, int f) {
    claims = Longs.toArray(assignments.sizes().values());
    doubted = ShardedDataset.of(data).filter(ShardedDataset::capsCounts).isPresent();
    cap = doubted ? ClaimedCounts.cap(claims, f) : Long.MAX_VALUE;
  }

  /** Whether f of them may be false. */
  public boolean areClaims() {
    return doubted;
  }

  /** The most that one worker counts for; {@link Long#MAX_VALUE} if all counts stand. */
  public long cap() {
    return cap;
  }

  long total() {
    return ClaimedCounts.total(claims, cap);
  }
}
