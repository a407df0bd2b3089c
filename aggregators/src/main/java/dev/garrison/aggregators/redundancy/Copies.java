package dev.garrison.aggregators.redundancy;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import dev.garrison.aggregators.Indices;
import dev.garrison.core.Provided;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.IntStream;

/**
 * Which worker computes which batches: F batches, r copies of each, l batches for each of K
 * workers, so that l·K = r·F.
 *
 * <p>A worker sends one row per batch. Everything that handles rows takes them for those of l·K
 * <em>senders</em>, numbered so that sender s is worker s mod K. With a code, each worker sends one
 * row alone, a weighted sum of its batches' gradients. Immutable, any thread.
 *
 * @param batches for each worker the numbers of its batches, l of them, increasing
 * @param worst the greatest number of batches that colluding workers can own
 * @param code weights of the batches w, w + 1, …, w + l − 1 modulo F in the row of worker w; empty
 *     if a worker sends a row per batch
 */
@Provided(value = "batches that several workers compute", option = "--assignment")
public record Copies(List<Indices> batches, WorstCase worst, List<Double> code) {
  /** Copies the lists. */
  public Copies {
    batches = List.copyOf(batches);
    code = List.copyOf(code);
  }

  /** Finds the worst case by search. */
  public Copies(List<Indices> batches) {
    this(batches, new WorstPlacement(batches));
  }

  /** Without a code. */
  public Copies(List<Indices> batches, WorstCase worst) {
    this(batches, worst, List.of());
  }

  /** Number K of workers. */
  public int workers() {
    return batches.size();
  }

  /** Number l of batches that each worker computes. */
  public int perWorker() {
    return batches.get(0).length();
  }

  /** Number of rows that each worker sends. */
  public int rowsPerWorker() {
    return code.isEmpty() ? perWorker() : 1;
  }

  /** Number of rows of a step. */
  public int senders() {
    return workers() * rowsPerWorker();
  }

  /** The senders that are some workers. */
  public SortedSet<Integer> senders(Set<Integer> ids) {
    return IntStream.range(0, senders())
        .filter(sender -> ids.contains(sender % workers()))
        .boxed()
        .collect(ImmutableSortedSet.toImmutableSortedSet(Integer::compare));
  }

  /** Number F of batches of a step. */
  public int count() {
    return batches.stream().flatMapToInt(Indices::stream).max().orElseThrow() + 1;
  }

  /** Number r of workers that compute the same batch. */
  public int replication() {
    return workers() * perWorker() / count();
  }

  /** How many equal copies decide: more than half of r. */
  public int majority() {
    return replication() / 2 + 1;
  }

  /** The batch that a sender's row is of, where there is no code. */
  public int batch(int sender) {
    return batches.get(sender % workers()).get(sender / workers());
  }

  /** What a sender's row is the sum of: batches and their weights, by the batches' numbers. */
  public SortedMap<Integer, Double> parts(int sender) {
    if (code.isEmpty()) {
      return ImmutableSortedMap.of(batch(sender), 1.0);
    }
    ImmutableSortedMap.Builder<Integer, Double> parts = ImmutableSortedMap.naturalOrder();
    for (int a = 0; a < code.size(); a++) {
      parts.put((sender + a) % count(), code.get(a));
    }
    return parts.buildOrThrow();
  }

  /**
   * Refuses an even number of copies, since half of them would already make a tie.
   *
   * @param name of the argument
   */
  static void checkOdd(String name, int copies) {
    if (copies % 2 == 0) {
      throw new IllegalArgumentException(
          "%s: expected an odd number, since half of an even one can make a tie; got %d"
              .formatted(name, copies));
    }
  }
}
