package dev.garrison.aggregators.redundancy;

import com.google.common.collect.ImmutableList;
import com.google.common.math.IntMath;
import dev.garrison.aggregators.Indices;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Batches and workers as the two sides of a Ramanujan graph, whose expansion keeps colluders from
 * owning many. With s prime, an s²×m·s matrix has a one at row (a, i) and column (b, j) where i = j
 * + a·b modulo s. In case 1 columns are the K = m·s workers and rows the s² batches, m copies of
 * each; in case 2 rows are the K = s² workers and columns the m·s batches, s copies of each.
 * Immutable, any thread.
 */
@Plugin(
    name = "ramanujan",
    summary = "batches spread by a Ramanujan graph: colluders share few (ByzShield)",
    paper = "Konstantinidis, Ramamoorthy 2021, ByzShield, MLSys")
public final class Ramanujan implements BatchAssignment {
  private final int kind;
  private final int blocks;

  /**
   * @param kind 1 or 2
   * @param blocks m: in case 1 the copies of a batch, odd; in case 2 the batches of a worker, a
   *     multiple of s
   */
  public Ramanujan(
      @Arg(name = "case", value = "1", min = 1, max = 2, help = "1: few workers; 2: K = s^2")
          int kind,
      @Arg(
              name = "m",
              value = "3",
              min = 3,
              help = "case 1: copies of a batch, odd; case 2: batches of a worker, a multiple of s")
          int blocks) {
    this.kind = kind;
    this.blocks = blocks;
    if (kind == 1) {
      Copies.checkOdd("m", blocks);
    }
  }

  @Override
  public Copies copies(int workers) {
    int side = kind == 1 ? workers / blocks : (int) Math.round(Math.sqrt(workers));
    boolean works =
        IntMath.isPrime(side)
            && (kind == 1
                ? side * blocks == workers && blocks < side
                : side * side == workers && side > 2 && blocks % side == 0);
    if (!works) {
      throw new IllegalArgumentException(
          kind == 1
              ? "ramanujan: case 1 needs m=%d times a greater prime, got %d workers"
                  .formatted(blocks, workers)
              : "ramanujan: case 2 needs the square of an odd prime that divides m=%d, got %d workers"
                  .formatted(blocks, workers));
    }
    return new Copies(kind == 1 ? ofColumns(side) : ofRows(side));
  }

  private List<Indices> ofColumns(int side) {
    ImmutableList.Builder<Indices> batches = ImmutableList.builder();
    for (int b = 0; b < blocks; b++) {
      for (int j = 0; j < side; j++) {
        IntStream.Builder own = IntStream.builder();
        for (int a = 0; a < side; a++) {
          own.add(a * side + (j + a * b) % side);
        }
        batches.add(Indices.copyOf(own.build()));
      }
    }
    return batches.build();
  }

  private List<Indices> ofRows(int side) {
    ImmutableList.Builder<Indices> batches = ImmutableList.builder();
    for (int a = 0; a < side; a++) {
      for (int i = 0; i < side; i++) {
        IntStream.Builder own = IntStream.builder();
        for (int b = 0; b < blocks; b++) {
          own.add(b * side + Math.floorMod(i - a * b, side));
        }
        batches.add(Indices.copyOf(own.build()));
      }
    }
    return batches.build();
  }
}
