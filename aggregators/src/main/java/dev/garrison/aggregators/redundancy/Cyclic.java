package dev.garrison.aggregators.redundancy;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Worker i computes the batches i to i + 2s, modulo n. It sends one row, a weighted sum of their
 * gradients: {@link Decode} works out the mean of all batches from the rows, whatever up to s
 * workers send. With {@code plain:true} it sends a row per batch instead, for a vote. Immutable,
 * any thread.
 */
@Plugin(
    name = "cyclic",
    summary = "2s+1 batches per worker in one coded proposal, for the rule decode (DRACO)",
    paper = "Chen et al. 2018, DRACO, ICML")
public final class Cyclic implements BatchAssignment {
  private final int colluding;
  private final boolean plain;

  /**
   * @param colluding s
   * @param plain whether to send a row per batch
   */
  public Cyclic(
      @Arg(name = "s", value = "2", min = 1, help = "Byzantine workers tolerated") int colluding,
      @Arg(
              name = "plain",
              value = "false",
              help = "whether workers send a proposal per batch, for a vote")
          boolean plain) {
    this.colluding = colluding;
    this.plain = plain;
  }

  @Override
  public Copies copies(int workers) {
    int own = 2 * colluding + 1;
    if (workers <= own) {
      throw new IllegalArgumentException(
          "cyclic: s=%d needs more than %d workers, got %d".formatted(colluding, own, workers));
    }
    if (!plain && workers % 2 == 0) {
      throw new IllegalArgumentException(
          "cyclic: needs an odd number of workers, got %d; %d or %d would do, or plain:true"
              .formatted(workers, workers - 1, workers + 1));
    }
    List<Indices> batches =
        IntStream.range(0, workers)
            .mapToObj(worker ->
                Indices.copyOf(
                    IntStream.range(worker, worker + own).map(batch -> batch % workers).sorted()))
            .collect(ImmutableList.toImmutableList());
    return new Copies(
        batches,
        new WorstPlacement(batches),
        plain ? List.of() : new CyclicCode(workers, colluding).weights().asList());
  }
}
