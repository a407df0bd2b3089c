package dev.garrison.cluster.update;

import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.data.splits.SamplingUnits;
import dev.garrison.experiments.BatchPlan;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import java.util.random.RandomGenerator;

/** Reads Poisson samples. A large one comes in several batches, and an empty one in none. */
final class PoissonBatches implements Samples {
  private final SamplingUnits units;
  private final double logOfMiss;
  private final RandomSource source;
  private final Batch buffer;
  private final int[] taken;
  private final BatchStream stream;
  private int filled;
  private long planned;
  private Seed augmentation = new Seed(0);

  PoissonBatches(
      Dataset data, SamplingUnits units, double rate, int batchSize, RandomSource source) {
    this.units = units;
    this.source = source;
    logOfMiss = StrictMath.log1p(-rate);
    // Room for two standard deviations, so that most samples take one batch
    taken = new int[batchSize + (int) (2 * Math.sqrt(batchSize * (1 - rate)))];
    buffer = new Batch(data.shape(), taken.length);
    stream = data.stream(new TakenExamples());
  }

  @Override
  public void read(GradientRequest request, ObjIntConsumer<Batch> reader) {
    RandomGenerator random = source.generator(request.number());
    long next = gap(random);
    while (next < units.count()) {
      for (filled = 0; filled < taken.length && next < units.count(); next += 1 + gap(random)) {
        taken[filled++] = units.draw((int) next, random);
      }
      augmentation = new Seed(random.nextLong());
      // An attack may poison a share of the slots, so it gets no spare ones
      Batch batch =
          request.attacks().isEmpty()
              ? buffer
              : new Batch(buffer.shape(), Math.max(filled, request.batch().size()));
      stream.read(planned++, batch);
      reader.accept(request.poison(batch), filled);
    }
  }

  /** The number of units left out before the next one, which has a geometric distribution. */
  private long gap(RandomGenerator random) {
    return (long) (StrictMath.log(Gaussian.uniform(random)) / logOfMiss);
  }

  @Override
  public void close() {
    stream.close();
  }

  /**
   * A plan that ends with the current batch, so that no stream reads ahead. Spare slots repeat an
   * example.
   */
  private final class TakenExamples implements BatchPlan {
    @Override
    public long count() {
      return planned;
    }

    @Override
    public void examples(long number, int[] indices) {
      System.arraycopy(taken, 0, indices, 0, filled);
      Arrays.fill(indices, filled, indices.length, taken[0]);
    }

    @Override
    public Seed seed(long number) {
      return augmentation;
    }
  }
}
