package dev.garrison.aggregators.redundancy;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.stream.IntStream;

/**
 * Workers in groups of r consecutive ids, all of which compute the same batch. Immutable, any
 * thread.
 *
 * <p>Papers: Chen, Wang, Charles, Papailiopoulos 2018, DRACO (its repetition code); Rajput, Wang,
 * Charles, Papailiopoulos 2019, DETOX.
 */
@Plugin(
    name = "groups",
    summary =
        "small groups of workers compute the same batch: DETOX's, and DRACO's repetition code",
    paper = "Rajput et al. 2019, DETOX, NeurIPS")
public final class Groups implements BatchAssignment {
  private final int size;

  /**
   * @param size r, odd
   */
  public Groups(
      @Arg(name = "size", value = "3", min = 3, help = "workers of a group, an odd number")
          int size) {
    Copies.checkOdd("size", size);
    this.size = size;
  }

  @Override
  public Copies copies(int workers) {
    if (workers % size != 0) {
      throw new IllegalArgumentException(
          "groups: needs a multiple of %d workers, got %d; %d or %d would do"
              .formatted(
                  size, workers, Math.max(1, workers / size) * size, (workers / size + 1) * size));
    }
    return new Copies(
        IntStream.range(0, workers)
            .mapToObj(worker -> Indices.of(worker / size))
            .collect(ImmutableList.toImmutableList()),
        new OneEach(workers, size));
  }
}
