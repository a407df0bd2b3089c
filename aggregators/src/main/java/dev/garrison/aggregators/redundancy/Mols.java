package dev.garrison.aggregators.redundancy;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Batches at the cells of an l×l square, and workers at the symbols of r mutually orthogonal Latin
 * squares: worker (k − 1)·l + σ computes the batches where square k has symbol σ. Any two workers
 * of different squares share one batch, so colluders own few. K = r·l workers, l a prime power.
 * Immutable, any thread.
 */
@Plugin(
    name = "mols",
    summary = "batches spread by orthogonal Latin squares: colluders share few (ByzShield)",
    paper = "Konstantinidis, Ramamoorthy 2021, ByzShield, MLSys")
public final class Mols implements BatchAssignment {
  private static final int SMALLEST = 4;

  private final int replication;

  /**
   * @param replication r, odd
   */
  public Mols(
      @Arg(name = "replication", value = "3", min = 3, help = "copies of a batch, an odd number")
          int replication) {
    Copies.checkOdd("replication", replication);
    this.replication = replication;
  }

  @Override
  public Copies copies(int workers) {
    int side = workers / replication;
    if (workers % replication != 0 || !works(side)) {
      throw new IllegalArgumentException(
          "mols: needs replication times a prime power above it, got %d workers; with %d copies %s would do"
              .formatted(workers, replication, examples(workers)));
    }
    Field field = Field.of(side);
    ImmutableList.Builder<Indices> batches = ImmutableList.builder();
    for (int square = 1; square <= replication; square++) {
      for (int symbol = 0; symbol < side; symbol++) {
        IntStream.Builder own = IntStream.builder();
        for (int row = 0; row < side; row++) {
          for (int column = 0; column < side; column++) {
            if (field.plus(field.times(square, row), column) == symbol) {
              own.add(row * side + column);
            }
          }
        }
        batches.add(Indices.copyOf(own.build()));
      }
    }
    return new Copies(batches.build());
  }

  private boolean works(int side) {
    return side >= SMALLEST && side > replication && Field.exists(side);
  }

  private String examples(int workers) {
    List<Integer> sizes =
        IntStream.rangeClosed(SMALLEST, 2 * SMALLEST + 2 * (workers / replication + replication))
            .filter(this::works)
            .map(side -> side * replication)
            .limit(8)
            .boxed()
            .toList();
    return sizes.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
