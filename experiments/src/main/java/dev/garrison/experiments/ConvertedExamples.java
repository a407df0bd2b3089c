package dev.garrison.experiments;

import dev.garrison.core.Batch;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Turns the examples of an evaluation into tensors, and keeps those of one small set that is
 * evaluated repeatedly. Thread-safe.
 */
final class ConvertedExamples implements AutoCloseable {
  /** Each value is kept in a batch and in a tensor, so these take 80 MB. */
  private static final long MAX_VALUES = 10_000_000;

  private record Converted(Batch batch, BatchTensors tensors) {}

  /** Weak, since a few test examples may be a view of many others. */
  private volatile WeakReference<Dataset> wanted = new WeakReference<>(null);

  /** That of the latest evaluation of the wanted examples; 0 before the first. */
  private int lastBatchSize;

  private final List<Converted> kept = new ArrayList<>();

  /** Keeps these examples from their second evaluation on, in place of any others. */
  synchronized void keep(Dataset examples) {
    if (!isWanted(examples)) {
      close();
      boolean fits =
          examples.access() == ExampleAccess.RANDOM
              && (long) examples.size() * examples.shape().features() <= MAX_VALUES;
      wanted = new WeakReference<>(fits ? examples : null);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isWanted(Dataset examples) {
    return wanted.get() == examples;
  }

  /** Shows all examples in order. Only the last batch may be shorter. */
  void forEach(Dataset examples, int batchSize, BiConsumer<Batch, BatchTensors> action) {
    if (!isWanted(examples) || !forEachKept(examples, batchSize, action)) {
      convert(examples, batchSize, action);
    }
  }

  private synchronized boolean forEachKept(
      Dataset examples, int batchSize, BiConsumer<Batch, BatchTensors> action) {
    if (!isWanted(examples)) {
      return false;
    }
    if (batchSize != lastBatchSize) {
      close();
      lastBatchSize = batchSize;
      return false;
    }
    if (kept.isEmpty()) {
      try {
        convert(examples, batchSize, (batch, tensors) -> kept.add(copy(batch)));
      } catch (RuntimeException | Error e) {
        close();
        throw e;
      }
    }
    kept.forEach(part -> action.accept(part.batch(), part.tensors()));
    return true;
  }

  private static Converted copy(Batch batch) {
    Batch own = new Batch(batch.shape(), batch.size());
    System.arraycopy(batch.inputs(), 0, own.inputs(), 0, own.inputs().length);
    System.arraycopy(batch.targets(), 0, own.targets(), 0, own.targets().length);
    BatchTensors tensors = new BatchTensors(own.shape(), own.size());
    tensors.set(own);
    return new Converted(own, tensors);
  }

  private static void convert(
      Dataset examples, int batchSize, BiConsumer<Batch, BatchTensors> action) {
    int batches = examples.size() / batchSize;
    int rest = examples.size() % batchSize;
    if (batches > 0) {
      convert(examples, SeededPlan.inOrder(0, batches), batchSize, action);
    }
    if (rest > 0) {
      convert(examples, SeededPlan.inOrder(batches * batchSize, 1), rest, action);
    }
  }

  private static void convert(
      Dataset examples, BatchPlan plan, int batchSize, BiConsumer<Batch, BatchTensors> action) {
    Batch batch = new Batch(examples.shape(), batchSize);
    try (BatchTensors tensors = new BatchTensors(examples.shape(), batchSize);
        BatchStream stream = examples.stream(plan)) {
      for (int number = 0; number < plan.count(); number++) {
        stream.read(number, batch);
        tensors.set(batch);
        action.accept(batch, tensors);
      }
    }
  }

  @Override
  public synchronized void close() {
    kept.forEach(part -> part.tensors().close());
    kept.clear();
    lastBatchSize = 0;
  }
}
