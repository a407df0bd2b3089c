package dev.garrison.cluster.update;

import com.google.common.base.Throwables;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Timeline;
import dev.garrison.experiments.BatchSampler;
import java.util.function.ObjIntConsumer;

/**
 * Batches that a worker computes, one at every step. The next one can be read before it is asked
 * for, which changes no batch. One thread at a time.
 */
final class BatchSource implements Samples {
  private final BatchSampler sampler;

  /** Shape and size of the last batch taken; null and 0 before the first. */
  private DataShape shape;

  private int size;

  /** Number of the batch after that one. */
  private long next;

  /** Null until a batch is read ahead. */
  private Batch ahead;

  /** Whether {@link #ahead} holds the next batch. */
  private boolean ready;

  /** Why the next batch could not be read ahead; null if it did not fail. */
  private Throwable failure;

  /** Takes over a sampler, which is closed with this. */
  BatchSource(BatchSampler sampler) {
    this.sampler = sampler;
  }

  @Override
  public void read(GradientRequest request, ObjIntConsumer<Batch> reader) {
    Batch batch = request.poison(take(request.number(), request.batch()));
    reader.accept(batch, batch.size());
  }

  /**
   * A batch, which the caller may use and change until its next call of this object.
   *
   * @param number of the batch, from 0
   * @param scratch of the same size at every call; filled and returned unless the batch is ready
   */
  Batch take(long number, Batch scratch) {
    boolean found = ready && number == next;
    Throwable failed = number == next ? failure : null;
    ready = false;
    failure = null;
    shape = scratch.shape();
    size = scratch.size();
    next = number + 1;
    if (failed != null) {
      Throwables.throwIfUnchecked(failed);
    }
    if (found) {
      return ahead;
    }
    fill(number, scratch);
    return scratch;
  }

  /**
   * Reads the batch after the last one taken. A failure is kept for {@link #take} to throw, since
   * the run may never need that batch.
   *
   * @param maximum number of values that the batch may have; a larger one is not read
   */
  @Override
  public void readAhead(int maximum) {
    if (ready
        || failure != null
        || shape == null
        || size * ((long) shape.features() + shape.targets()) > maximum) {
      return;
    }
    try {
      if (ahead == null) {
        ahead = new Batch(shape, size);
      }
      fill(next, ahead);
      ready = true;
    } catch (RuntimeException | Error e) {
      failure = e;
    }
  }

  private void fill(long number, Batch batch) {
    long start = System.nanoTime();
    sampler.fill(number, batch);
    Timeline.note("batch", start);
  }

  @Override
  public void close() {
    sampler.close();
  }
}
