package dev.garrison.experiments.python;

import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.core.Batch;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Unlisted;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Partition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Leaves each worker the data set that Python has for it. Immutable, any thread. */
@Plugin(name = PerWorker.NAME, summary = "each worker has its own data set in Python")
@Unlisted
public final class PerWorker implements Partition {
  static final String NAME = "per-worker";

  private final int owners;

  /** Refuses to be built without a Python program. */
  public PerWorker() {
    owners = PythonTask.get().train().owners();
  }

  @Override
  public int[][] assign(Dataset data, int workers, Seed seed) {
    if (workers != owners) {
      throw new UserException(
          "datasets: there are %d, but %d workers need examples; give one for each, or one in all with a partition"
              .formatted(owners, workers));
    }
    List<IntStream.Builder> shards = Stream.generate(IntStream::builder).limit(owners).toList();
    Batch example = new Batch(data.shape(), 1);
    for (int index = 0; index < data.size(); index++) {
      data.read(index, example, 0);
      shards.get(ExampleField.OWNER.of(example, 0)).add(index);
    }
    int[][] all = shards.stream().map(shard -> shard.build().toArray()).toArray(int[][]::new);
    for (int owner = 0; owner < owners; owner++) {
      if (all[owner].length == 0) {
        throw new UserException(
            "datasets[%d]: validation leaves it no example; add examples, or lower the share"
                .formatted(owner));
      }
    }
    return all;
  }
}
