package dev.garrison.experiments.sites;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The examples of several sites, one site after the other. Immutable. */
final class JoinedExamples implements Dataset {
  private final ImmutableList<Dataset> sites;
  private final int[] starts;

  JoinedExamples(List<Dataset> sites) {
    this.sites = ImmutableList.copyOf(sites);
    starts = new int[sites.size() + 1];
    for (int site = 0; site < sites.size(); site++) {
      starts[site + 1] = Math.addExact(starts[site], sites.get(site).size());
    }
  }

  @Override
  public DataShape shape() {
    return sites.get(0).shape();
  }

  @Override
  public int size() {
    return starts[sites.size()];
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    int site = siteOf(index);
    sites.get(site).read(index - starts[site], batch, slot);
  }

  @Override
  public float target(int index) {
    int site = siteOf(index);
    return sites.get(site).target(index - starts[site]);
  }

  @Override
  public Optional<double[]> cells(int index) {
    int site = siteOf(index);
    return sites.get(site).cells(index - starts[site]);
  }

  private int siteOf(int index) {
    int found = Arrays.binarySearch(starts, index);
    return found >= 0 ? found : -found - 2;
  }

  @Override
  public ImmutableList<String> problems(boolean thorough) {
    return sites.stream()
        .flatMap(site -> site.problems(thorough).stream())
        .collect(toImmutableList());
  }

  @Override
  public DatasetFingerprint fingerprint() {
    Hasher contents = Hashing.murmur3_128().newHasher();
    sites.forEach(site -> contents.putUnencodedChars(site.fingerprint().contents()));
    return DatasetFingerprint.of(this, List.of(), contents.hash());
  }

  /** A batch from one site comes from that site's own stream, which may augment it. */
  @Override
  public BatchStream stream(BatchPlan plan) {
    BatchStream mixed = Dataset.super.stream(plan);
    Map<Integer, BatchStream> streams = new HashMap<>();
    return new BatchStream() {
      @Override
      public void read(long number, Batch batch) {
        int[] indices = new int[batch.size()];
        synchronized (plan) {
          plan.examples(number, indices);
          if (siteOf(Ints.min(indices)) != siteOf(Ints.max(indices))) {
            mixed.read(number, batch);
            return;
          }
        }
        streams
            .computeIfAbsent(
                siteOf(indices[0]),
                site ->
                    sites.get(site).stream(new Within(plan, starts[site], sites.get(site).size())))
            .read(number, batch);
      }

      @Override
      public void close() {
        streams.values().forEach(BatchStream::close);
      }
    };
  }

  /**
   * A plan in one site's indices. A stream may read ahead into batches that it is never asked for.
   */
  private record Within(BatchPlan plan, int start, int size) implements BatchPlan {
    @Override
    public long count() {
      return plan.count();
    }

    @Override
    public void examples(long number, int[] indices) {
      synchronized (plan) {
        plan.examples(number, indices);
      }
      Arrays.setAll(indices, k -> Math.floorMod(indices[k] - start, size));
    }

    @Override
    public Seed seed(long number) {
      return plan.seed(number);
    }
  }
}
