package dev.garrison.experiments;

import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * A subset of a data set's examples, streamed by that data set. Immutable, any thread.
 *
 * @param all the whole data set
 * @param indices places of the subset's examples in it; must not be modified
 */
@SuppressWarnings("ArrayRecordComponent")
record Subset(Dataset all, int[] indices) implements Dataset {
  @Override
  public DataShape shape() {
    return all.shape();
  }

  @Override
  public Schema schema() {
    return all.schema();
  }

  @Override
  public SchemaAnnotations annotations() {
    return all.annotations();
  }

  @Override
  public int size() {
    return indices.length;
  }

  @Override
  public BatchStream stream(BatchPlan plan) {
    return all.stream(new Translated(plan, indices));
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    all.read(indices[index], batch, slot);
  }

  @Override
  public float target(int index) {
    return all.target(indices[index]);
  }

  @Override
  public Optional<String> source(int index) {
    return all.source(indices[index]);
  }

  @Override
  public Optional<double[]> cells(int index) {
    return all.cells(indices[index]);
  }

  @Override
  public OptionalLong splitKey(int index) {
    return all.splitKey(indices[index]);
  }

  @Override
  public Optional<RowSources> rowSources() {
    return all.rowSources().map(sources -> sources.only(indices).takenFrom(all));
  }

  @Override
  public OptionalDouble time(int index) {
    return all.time(indices[index]);
  }

  /** Translates a plan for the subset into one for the whole data set. */
  private record Translated(BatchPlan plan, int[] shard) implements BatchPlan {
    @Override
    public long count() {
      return plan.count();
    }

    @Override
    public void examples(long number, int[] places) {
      plan.examples(number, places);
      for (int i = 0; i < places.length; i++) {
        places[i] = shard[places[i]];
      }
    }

    @Override
    public Seed seed(long number) {
      return plan.seed(number);
    }
  }
}
